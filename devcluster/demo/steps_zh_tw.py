"""The demo for a team in Taiwan: an alert, a proposal in Chinese, and everything that follows."""

from typing import Final

from devcluster.demo import steps
from devcluster.demo.story import Hear, Run, Say, Step, Story

STORY: Final = Story(
    title="Countersign：從告警到修復，每一步都有人把關。",
    starting="正在啟動 {cluster} 與 operator，約 20 秒……",
    started="啟動完成（{seconds:.0f} 秒）。",
    settings={"COUNTERSIGN_LOCALE": "zh-TW", "COUNTERSIGN_TIME_ZONE": "Asia/Taipei"},
    introduction=(
        Say("命名空間 shop 的 Deployment web 有三個 Pod。每個 context 代表一位使用者。"),
        Run(
            "kubectl --context=agent get pods -l app=web",
            shows=(r"(web-\S+ +1/1 +Running.*\s+){3}",),
        ),
    ),
    steps=(
        Step(
            "告警成為事故",
            (
                Say("在您的叢集中，由 Alertmanager 回報。"),
                Run(
                    """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  name: inc-2031
spec:
  summary: 09:12 部署新版後，購物車 web 的 Pod 反覆重啟。
  signals:
  - labels: {alertname: KubePodCrashLooping, namespace: shop, container: web}
  alertCategory: availability
  affectedServices: [購物車, 結帳]
EOF""",
                    shows=("inc-2031 created",),
                ),
            ),
            "事故已建立，等待處理。",
        ),
        Step(
            "AI agent 用中文提案",
            (
                Say("agent 不能變更 Deployment，只能提案。"),
                Run(
                    "kubectl --context=agent auth can-i patch deployments",
                    shows=("^no$",),
                    fails=True,
                ),
                Run(
                    """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: restart-web
spec:
  action: 重啟 deployment web
  description: 連線數從 09:40 起持續增加，重啟後會釋放。
  incident: inc-2031
  expiresAfter: 2h
EOF""",
                    shows=("restart-web created",),
                ),
                Say("聊天室收到通知："),
                Hear(
                    "等待核准",
                    shows=(
                        "動作：重啟 deployment web",
                        "3 個 Pod",
                        "由 agent 提出：「連線數",
                        r"核准期限：\S+ \S+ CST",
                    ),
                ),
            ),
            "團隊知道要重啟什麼、影響多大。此時什麼都還沒有執行。",
        ),
        Step(
            "Alice 核准",
            (
                Run(
                    "kubectl countersign approve restart-web --context=alice --yes \\\n"
                    "  -m 儀表板上也看到了，請執行。",
                    shows=("^Approval submitted: shop/restart-web",),
                ),
                Hear("已核准", shows=("已由 alice 核准。", "儀表板上也看到了")),
            ),
            "核准的是這一份計畫。如果目標在執行前有變更，就要重新核准。",
        ),
        Step(
            "執行一次，並確認結果",
            (
                Run(
                    "kubectl --context=alice wait approval/restart-web --for=condition=Finished",
                    shows=("condition met",),
                ),
                Hear("web 運作正常", shows=("就緒的 Pod 3/3",)),
                Run(
                    "kubectl --context=alice wait incident/inc-2031 "
                    "--for=jsonpath='{.status.phase}'=Resolved",
                    shows=("condition met",),
                ),
            ),
            "三個 Pod 都已換新，事故也已解決。",
        ),
        Step(
            "下次遇到時查得到",
            (
                Say("每個申請都有時間軸。"),
                Run(
                    """\
kubectl --context=alice get approval restart-web -o jsonpath='
{range .status.timeline[*]}{.actor}: {.title} – {.description}
{end}'""",
                    shows=(
                        "^agent: 已提案 – 連線數從 09:40 起持續增加",
                        "^countersign: 已規劃 – 重新啟動 Deployment shop/web",
                        "^alice: 已核准 – 已由 alice 核准。$",
                        "^countersign: 已執行 – ",
                    ),
                ),
                Say("知識庫記下告警、做法與結果，用中文就能搜尋。"),
                Run(
                    "kubectl countersign search --context=admin 購物車 成功",
                    shows=(r"success +shop +\[已解決事故\] KubePodCrashLooping: 09:12 部署新版後",),
                ),
                Run(
                    """\
kubectl countersign search --context=admin --show $(
  kubectl get approval restart-web -o jsonpath='{.metadata.uid}')""",
                    shows=("執行結果.*web 運作正常", "核准者.*alice"),
                ),
            ),
            "誰提案、誰核准、做了什麼、結果如何，都留下紀錄。",
        ),
        Step(
            "修復讓中斷的服務恢復",
            (
                Say("checkout 的 Pod 因記憶體不足而反覆當機。agent 提案提高上限。"),
                steps.SHOW_OUTAGE,
                *steps.PROPOSE_RIGHT_FIX,
                steps.approve("more-memory"),
                steps.WAIT_FOR_RIGHT_FIX,
                steps.SHOW_RECOVERY,
            ),
            "checkout 的三個 Pod 都已就緒。",
        ),
        Step(
            "有問題的版本會自動回滾",
            (
                Say("隔天，agent 提案部署新版。"),
                steps.PROPOSE_BAD_RELEASE,
                steps.approve("new-release"),
                Say("但新版會當機。operator 會等三次重啟，約 30 秒。"),
                steps.WAIT_FOR_BAD_RELEASE,
                Hear("變更已回滾", shows=("new-release",)),
                steps.SHOW_IMAGE,
            ),
            "不需要選項、政策或再次核准，operator 就已回滾變更。",
        ),
        Step(
            "名稱打錯時，不會驚動任何人核准",
            (
                Run(
                    """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: typo
spec:
  action: 重啟 deployment wbe
EOF""",
                    shows=("typo created",),
                ),
                Hear(
                    "無法規劃",
                    shows=(r"找不到 Deployment shop/wbe。請檢查類型、名稱與命名空間。",),
                ),
            ),
            "規劃時就發現問題，並說明如何修正。",
        ),
    ),
    end="提案、核准、執行一次、留下紀錄：每一步都如預期。",
    following="""\
接下來：

  make demo LOCALE=zh-TW KEEP=1          再看一次，並讓叢集繼續執行
  docs/reference/notifications.md#set-the-language  為您的團隊設定語言與時區
  docs/getting-started/tour.md           英文版導覽""",
)
