"""Chinese sentences that the parser understands, and those that it refuses."""

from tests.support.objects.english_texts import IN_SHOP, RESTART

SCALE, UNDO = "kubectl scale deployment/web --replicas=", "kubectl rollout undo deployment/web"
CORDON, UNCORDON = "kubectl cordon worker-1", "kubectl uncordon worker-1"
SET_IMAGE = "kubectl set image deployment/web app=app:2"
MEMORY = "kubectl set resources deployment/web --limits=memory=1Gi"

CHINESE = {
    "重啟web部署": RESTART,
    "請協助重新啟動 deployment web": RESTART,
    "重啟名為 web 的部署": RESTART,
    "建議重啟 web 這個 Deployment": RESTART,
    "對 web 部署執行滾動重啟": RESTART,
    "觸發 deployment web 的滾動重啟": RESTART,
    "把 deployment web 重啟一下": RESTART,
    "重启 shop 名称空间里的 deployment web": RESTART + IN_SHOP,
    "在 shop namespace 中重啟 deployment web": RESTART + IN_SHOP,
    "重啟 web 部署，以修復記憶體洩漏": RESTART,
    "重啟 deployment web 以套用新設定。": RESTART,
    "重启 web 部署以加载最新的镜像": RESTART,
    "重啟 web 部署以修復 502 錯誤": RESTART,
    "把 web 部署的記憶體上限調到 1Gi": MEMORY,
    "将 web 部署的容器 app 的内存限制设为 1Gi": MEMORY + " --containers=app",
    "擴充 deployment web 副本數量至 5": SCALE + "5",
    "將 web 部署擴增到 5 個 pod": SCALE + "5",
    "將 web 部署增加到五個副本": SCALE + "5",
    "將 web 部署的副本數從 2 增加到 5": SCALE + "5 --current-replicas=2",
    "將 deployment web 從 2 個副本擴展到 5 個 pods": SCALE + "5 --current-replicas=2",
    "調整 shop 命名空間的 web 部署副本數為 5": SCALE + "5" + IN_SHOP,
    "把 web 部署的 replicas 調到 4": SCALE + "4",
    "将名为 web 的 deployment 的 Pod 的副本数扩容为 6 个": SCALE + "6",
    "把 web 部署的副本数从 5 降到 1": SCALE + "1 --current-replicas=5",
    "將 deployment web 的副本數提高到 5": SCALE + "5",
    "將 web 部署縮減為 1 個執行個體": SCALE + "1",
    "把 deployment web scale 到 0": SCALE + "0",
    "將 web 部署回復到上一版": UNDO,
    "還原 deployment web 到上一個版本": UNDO,
    "將 deployment web 恢復到上一個 revision": UNDO,
    "把 web 部署退回前一版": UNDO,
    "将 web 部署回退到版本 3": UNDO + " --to-revision=3",
    "暫停 deployment web 的 rollout": "kubectl rollout pause deployment/web",
    "繼續 web 部署的滾動更新": "kubectl rollout resume deployment/web",
    "移除 shop 命名空間的 configmap settings": "kubectl delete configmap/settings" + IN_SHOP,
    "從 shop 命名空間移除 pod web-0": "kubectl delete pod/web-0" + IN_SHOP,
    "将容器组 web-0 强制删除": "kubectl delete pod/web-0 --force",
    "把命名空間 trial 刪掉": "kubectl delete namespace/trial",
    "逐出 pod web-0": "kubectl evict pod/web-0",
    "將節點 worker-1 設為不可排程": CORDON,
    "标记 worker-1 为不可调度状态": CORDON,
    "禁止調度到節點 worker-1": CORDON,
    "把 worker-1 封鎖": CORDON,
    "將節點 worker-1 恢復為可排程": UNCORDON,
    "恢复节点 worker-1 的调度": UNCORDON,
    "取消封鎖工作節點 worker-1": UNCORDON,
    "騰空節點 worker-1 以進行維護": "kubectl drain worker-1",
    "把节点 worker-1 清空": "kubectl drain worker-1",
    "將 web 部署的容器 app 的映像檔更新為 app:2": SET_IMAGE,
    "把 deployment web 裏 app 容器的 image 改成 app:2": SET_IMAGE,
    "更新 web 部署的 app 容器镜像为 app:2": SET_IMAGE,
    "為節點 worker-1 加上標籤 disk=ssd": "kubectl label node/worker-1 disk=ssd",
    "從 CronJob tidy 建立 Job tidy-1": "kubectl create job tidy-1 --from=cronjob/tidy",
    "將 hpa web 的最小副本數設為 2，最大副本數設為 10": "kubectl set bounds horizontalpodautoscaler/web --min=2 --max=10",
}  # fmt: skip

REFUSED = """
不建議重啟 web 部署
請勿重啟 web 部署
先別重啟 web 部署
是否重啟 web 部署
重啟 web 部署嗎
已重啟 web 部署
重啟 web 部署失敗
web 部署重啟
web 部署擴充到 5 個副本
今晚重啟 web 部署
如果空閒就重啟 web 部署
重啟 web 部署，如果仍然異常
重啟 web 部署後刪除 pod web-0
重啟 web 部署以刪除舊的 pod
重啟 web 部署以修復問題，然後重啟 api 部署
重啟 web 部署以修復問題後再擴充
重啟 web 部署以及 api 部署
重啟 web、api 部署
重啟 web 部署的所有 pod
刪除 web 服務
驅逐 web 服務
重新部署 deployment web
重啟 prod 環境的 web 部署
將 shop 的 web 部署重啟
提升 web 部署到 3
把 web 部署降到 2
擴充 web 部署 3 個副本
將 web 部署增加 3 個副本
將 web 部署擴充到兩倍
將 web 部署擴充到至少 3 個副本
將 web 部署擴充到 3 到 5 個副本
將 web 部署擴充到 3 個節點
將 web 部署的記憶體增加到 3
將 web 部署從 5 個副本擴充到 3 個副本
將 web 部署的副本數從 2 減少到 5
恢復 web 部署
還原 web 部署
將 web 部署回滾到穩定版本
將 web 部署回滾兩版
將 web 部署的映像檔更新為 web:2
停止排程 backup
恢復 backup 的排程
停止 web 部署
隔離節點 worker-1
驅逐節點 worker-1 上的 pod
清空命名空間 shop
移除節點 worker-1 上的 pod
移除節點 worker-1 的標籤 disk
刪除 web 部署的 pod web-0
刪除 pod web-0 以外的 pod
刪除全部 pod
删除异常的 pod
不要删除 pod web-0
""".strip().split("\n")
