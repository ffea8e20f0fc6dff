'$ kubectl rollout restart deployment/web   # after the release': &id001
  type: RestartRollout
  target: {kind: Deployment, name: web}
'Recommended action: kubectl rollout restart deployment/web': *id001
drain node worker-1: &id011
  type: DrainNode
  target: {kind: Node, name: worker-1}
flux reconcile kustomization apps --with-source:
  type: ReconcileFlux
  target: {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, name: apps, namespace: flux-system}
  reconcileFlux: {withSource: true}
flux suspend helmrelease shop -n shop:
  type: SuspendFlux
  target: {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: shop, namespace: shop}
force delete pod web-0: &id009
  type: DeletePod
  target: {kind: Pod, name: web-0}
  deletePod: {force: true}
kubectl annotate deployment/web note='two words':
  type: Annotate
  target: {kind: Deployment, name: web}
  annotate:
    set: {note: two words}
kubectl cordon worker-1: &id012
  type: CordonNode
  target: {kind: Node, name: worker-1}
kubectl create job tidy-1 --from=cronjob/tidy: &id004
  type: RunJob
  target: {kind: CronJob, name: tidy}
  runJob: {name: tidy-1}
kubectl delete certificates.cert-manager.io web:
  type: DeleteResource
  target: {kind: certificates.cert-manager.io, name: web}
kubectl delete configmap settings --cascade=orphan:
  type: DeleteResource
  target: {kind: ConfigMap, name: settings}
  deleteResource: {cascade: orphan}
kubectl delete pod web-0 --grace-period=0 --force:
  type: DeletePod
  target: {kind: Pod, name: web-0}
  deletePod: {gracePeriodSeconds: 0, force: true}
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data:
  type: DrainNode
  target: {kind: Node, name: worker-1}
  drainNode: {ignoreDaemonSets: true, deleteEmptyDirData: true}
kubectl evict pod web-0: &id014
  type: EvictPod
  target: {kind: Pod, name: web-0}
kubectl exec web-0 -c web -- sh -c 'date; uptime':
  type: Exec
  target: {kind: Pod, name: web-0}
  exec:
    command: [sh, -c, date; uptime]
    container: web
kubectl label configmap/web tier=web --overwrite:
  type: Label
  target: {kind: ConfigMap, name: web}
  label:
    set: {tier: web}
    overwrite: true
kubectl label node worker-1 disk-:
  type: Label
  target: {kind: Node, name: worker-1}
  label:
    remove: [disk]
'kubectl patch deployment/web --type=merge -p ''{"spec": {"minReadySeconds": 5}}''':
  type: Patch
  target: {kind: Deployment, name: web}
  patch: {type: merge, patch: '{"spec": {"minReadySeconds": 5}}'}
kubectl rollout pause deployment/web: &id002
  type: PauseRollout
  target: {kind: Deployment, name: web}
kubectl rollout restart deploy web api -n shop:
  type: RestartRollout
  targets:
  - {kind: Deployment, name: web, namespace: shop}
  - {kind: Deployment, name: api, namespace: shop}
kubectl rollout restart deployment -l app=web:
  type: RestartRollout
  target: {kind: Deployment, selector: app=web}
kubectl rollout restart deployment/web: *id001
kubectl rollout resume deployment/web: &id010
  type: ResumeRollout
  target: {kind: Deployment, name: web}
kubectl rollout undo deployment/web --to-revision=3: &id003
  type: RollbackRollout
  target: {kind: Deployment, name: web}
  rollbackRollout: {revision: 3}
kubectl scale deploy/web --replicas=3 -n shop:
  type: Scale
  target: {kind: Deployment, name: web, namespace: shop}
  scale: {replicas: 3}
kubectl scale sts/db --replicas=0 --current-replicas=1:
  type: Scale
  target: {kind: StatefulSet, name: db}
  scale: {replicas: 0, currentReplicas: 1}
kubectl set bounds hpa/web --min=2 --max=10: &id005
  type: SetBounds
  target: {kind: HorizontalPodAutoscaler, name: web}
  setBounds: {minReplicas: 2, maxReplicas: 10}
kubectl set env deployment/web COLOUR=blue SIZE-:
  type: SetEnv
  target: {kind: Deployment, name: web}
  setEnv:
    set: {COLOUR: blue}
    remove: [SIZE]
kubectl set image deployment/web web=example/web:2 sidecar=example/proxy:7:
  type: SetImage
  target: {kind: Deployment, name: web}
  setImage:
    images:
    - {container: sidecar, image: 'example/proxy:7'}
    - {container: web, image: 'example/web:2'}
kubectl set resources deployment/web -c web --limits=cpu=500m,memory=1Gi --requests=cpu=250m:
  type: SetResources
  target: {kind: Deployment, name: web}
  setResources:
    limits: {cpu: 500m, memory: 1Gi}
    requests: {cpu: 250m}
    container: web
kubectl taint nodes worker-1 dedicated:NoSchedule-:
  type: TaintNode
  target: {kind: Node, name: worker-1}
  taintNode:
    remove:
    - {key: dedicated, effect: NoSchedule}
kubectl taint nodes worker-1 dedicated=gpu:NoSchedule:
  type: TaintNode
  target: {kind: Node, name: worker-1}
  taintNode:
    add:
    - {key: dedicated, value: gpu, effect: NoSchedule}
kubectl uncordon worker-1:
  type: UncordonNode
  target: {kind: Node, name: worker-1}
oc rollout restart daemonset/agent:
  type: RestartRollout
  target: {kind: DaemonSet, name: agent}
pause the rollout of deployment web: *id002
restart deployment web in namespace shop: &id013
  type: RestartRollout
  target: {kind: Deployment, name: web, namespace: shop}
roll back deployment web to revision 3: *id003
roll back deployment web to the previous revision: &id006
  type: RollbackRollout
  target: {kind: Deployment, name: web}
run job tidy-1 from cronjob tidy: *id004
scale deploy web --replicas=3: &id007
  type: Scale
  target: {kind: Deployment, name: web}
  scale: {replicas: 3}
scale deployment web from 2 to 3 replicas: &id016
  type: Scale
  target: {kind: Deployment, name: web}
  scale: {replicas: 3, currentReplicas: 2}
set the bounds of autoscaler web to 2 and 10: *id005
set the image of container web in deployment web to web:2: &id008
  type: SetImage
  target: {kind: Deployment, name: web}
  setImage:
    images:
    - {container: web, image: 'web:2'}
sudo kubectl rollout restart statefulset/db:
  type: RestartRollout
  target: {kind: StatefulSet, name: db}
将 web 部署回滚到上一个版本: *id006
将 web 部署扩容到 3 个副本: *id007
将 web 部署的容器 web 的镜像更新为 web:2: *id008
强制删除 pod web-0: *id009
恢复 web 部署的滚动更新: *id010
排空节点 worker-1: *id011
暂停 web 部署的滚动更新: *id002
标记 worker-1 为不可调度: *id012
重启 shop 命名空间的 web 部署: *id013
驱逐 pod web-0: *id014
update deployment web to 3: *id007
将 web 部署更新到 3: *id007
flux reconcile kustomization web:
  type: ReconcileFlux
  target: &id015 {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, name: web, namespace: flux-system}
flux resume kustomization web:
  type: ResumeFlux
  target: *id015
flux suspend kustomization web:
  type: SuspendFlux
  target: *id015
kubectl annotate configmap/web note=text:
  type: Annotate
  target: {kind: ConfigMap, name: web}
  annotate:
    set: {note: text}
kubectl create job report-now --from=cronjob/web:
  type: RunJob
  target: {kind: CronJob, name: web}
  runJob: {name: report-now}
kubectl delete configmap/web:
  type: DeleteResource
  target: {kind: ConfigMap, name: web}
kubectl delete pod/web:
  type: DeletePod
  target: {kind: Pod, name: web}
kubectl drain worker-1: *id011
kubectl evict pod/web:
  type: EvictPod
  target: {kind: Pod, name: web}
kubectl exec bastion-0 -- ssh deploy@host uptime:
  type: Exec
  target: {kind: Pod, name: bastion-0}
  exec:
    command: [ssh, deploy@host, uptime]
kubectl exec web -- date:
  type: Exec
  target: {kind: Pod, name: web}
  exec:
    command: [date]
kubectl label configmap/web tier=web:
  type: Label
  target: {kind: ConfigMap, name: web}
  label:
    set: {tier: web}
'kubectl patch configmap/web ''--patch={"data": {"colour": "blue"}}''':
  type: Patch
  target: {kind: ConfigMap, name: web}
  patch: {patch: '{"data": {"colour": "blue"}}'}
kubectl rollout restart deploy web api:
  type: RestartRollout
  targets:
  - {kind: Deployment, name: web}
  - {kind: Deployment, name: api}
kubectl rollout undo deployment/web: *id006
kubectl scale deployment/web --replicas=3: *id007
kubectl set bounds horizontalpodautoscaler/web --min=2 --max=10: *id005
kubectl set env deployment/web NAME=value:
  type: SetEnv
  target: {kind: Deployment, name: web}
  setEnv:
    set: {NAME: value}
kubectl set image deployment/web web=web:2: *id008
kubectl set resources deployment/web --limits=memory=1Gi:
  type: SetResources
  target: {kind: Deployment, name: web}
  setResources:
    limits: {memory: 1Gi}
kubectl taint nodes worker-1 dedicated:NoSchedule:
  type: TaintNode
  target: {kind: Node, name: worker-1}
  taintNode:
    add:
    - {key: dedicated, effect: NoSchedule}
label node worker-1 with disk=ssd: &id017
  type: Label
  target: {kind: Node, name: worker-1}
  label:
    set: {disk: ssd}
oc adm cordon worker-1: *id012
將 hpa web 的最小副本數設為 2，最大副本數設為 10: *id005
將 web 部署回復到上一版: *id006
將 web 部署回復到版本 3: *id003
將 web 部署從 2 個擴充到 3 個副本: *id016
將 web 部署的容器 web 的映像檔更新為 web:2: *id008
將 worker-1 標記為不可排程: *id012
強制刪除 pod web-0: *id009
從 cronjob tidy 建立 job tidy-1: *id004
恢復 web 部署的滾動更新: *id010
排空節點 worker-1: *id011
暫停 web 部署的滾動更新: *id002
為節點 worker-1 加上標籤 disk=ssd: *id017
移除 configmap settings:
  type: DeleteResource
  target: {kind: ConfigMap, name: settings}
重啟 shop 命名空間的 web 部署: *id013
驅逐 pod web-0: *id014
