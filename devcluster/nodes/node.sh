# node.sh N: process 1 of a node, which runs containerd, the kubelet and kube-proxy.
set -eu
. "$SCRIPTS/confine.sh"
n=$1 own=$STATE/node-$1 pki=$STATE/pki
seal "$own"
cd "$own"
hostname "node-$n"

# The kubelet requires these values. It gets files that contain them, and the kernel keeps its own.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=/run/sysctl-$(basename "${setting%=*}")
  echo "${setting#*=}" > "$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done
mount --make-rshared /  # These are new peer groups: `seal` has left those of the machine.

ip addr add "10.99.0.1$n/24" dev eth0
ip link set eth0 up
ip route add 10.244.0.0/16 via 10.99.0.1
ip route add 10.0.0.0/24 via 10.99.0.1
echo 1 > /proc/sys/net/ipv4/ip_forward

mkdir cni
cat > cni/10-pods.conflist << END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{
  "type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "dataDir": "/run/cni-ipam", "subnet": "10.244.$n.0/24"}}]}
END
cat > containerd.toml << END
version = 2
disabled_plugins = [
  "io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.zfs",
  "io.containerd.snapshotter.v1.devmapper", "io.containerd.internal.v1.opt",
]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  restrict_oom_score_adj = true  # Pods are no safer from the OOM killer than the machine's processes.
  disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
  bin_dir = "$CNI_PLUGINS"
  conf_dir = "$own/cni"
END
cat > kubelet.yaml << END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: {KubeletInUserNamespace: true}
protectKernelDefaults: true
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
address: 10.99.0.1$n
readOnlyPort: 0
tlsCertFile: $pki/node-$n.crt
tlsPrivateKeyFile: $pki/node-$n.key
authentication: {anonymous: {enabled: false}, x509: {clientCAFile: $pki/ca.crt}}
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
resolvConf: ""
clusterDomain: cluster.local
clusterDNS: [10.0.0.10]  # There is no DNS. Without an address, every pod would get a Warning Event.
volumePluginDir: /var/lib/kubelet/volume-plugins
evictionHard:
  {memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%, imagefs.available: 0%, imagefs.inodesFree: 0%}
imageGCHighThresholdPercent: 100
END
cat > kube-proxy.yaml << END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $pki/kube-proxy.kubeconfig}
mode: iptables
clusterCIDR: 10.244.0.0/16
oomScoreAdj: 0
iptables: {localhostNodePorts: false}
# Zero leaves the machine's settings as they are.
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
END

containerd --config containerd.toml > containerd.log 2>&1 &
until ctr version > /dev/null 2>&1; do sleep 0.2; done
for archive in "$IMAGES"/*.tar ${EXTRA_IMAGE:+"$EXTRA_IMAGE"}; do ctr --namespace k8s.io images import "$archive"; done
until [ -e "$STATE/plane-ready" ]; do sleep 0.2; done
# As systemd would, start the kubelet again after a test has killed it.
while :; do
  kubelet --config kubelet.yaml --kubeconfig "$pki/node-$n.kubeconfig" --node-ip "10.99.0.1$n" || sleep 1
done > kubelet.log 2>&1 &
kube-proxy --config kube-proxy.yaml > kube-proxy.log 2>&1 &
wait
