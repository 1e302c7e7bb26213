apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: seaworthy
spec:
  serviceName: seaworthy-members
  # The members of --initial-cluster below. Scaling does not change the members of the store.
  replicas: 3
  # The first start needs all members at the same time.
  podManagementPolicy: Parallel
  # Longer than DNS caches keep an old address. Two pods that both have a new one could not reach each other.
  minReadySeconds: 35
  selector:
    matchLabels: {app.kubernetes.io/name: seaworthy}
  template:
    metadata:
      labels: {app.kubernetes.io/name: seaworthy}
    spec:
      automountServiceAccountToken: false
      # Kubernetes would add SEAWORTHY_* variables for the services, and the command reads such variables as options.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: seaworthy}
      containers:
        - name: member
          image: seaworthy
          args:
            - node
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/seaworthy/data
            - "--initial-cluster=\
              seaworthy-0=http://seaworthy-0.seaworthy-members:2380,\
              seaworthy-1=http://seaworthy-1.seaworthy-members:2380,\
              seaworthy-2=http://seaworthy-2.seaworthy-members:2380"
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD_NAME).seaworthy-members:2379
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: SEAWORTHY_NODE_METRICS, value: "0.0.0.0:9379"}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 9379}
          # The port is closed while a new member waits for the others. A restart during that wait does no harm.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
          # The heap gets 70 % of the limit.
          resources:
            requests: {cpu: "1", memory: 3Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/seaworthy}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: seaworthy
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: seaworthy}
