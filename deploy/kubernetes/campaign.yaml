# A campaign as an Indexed Job: each pod runs one shard, and a second job prints their sum.
# kustomization.yaml has the settings. See docs/simulation.md, "On Kubernetes".
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: campaign
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: campaign
spec:
  completionMode: Indexed
  completions: 1
  parallelism: 1
  backoffLimitPerIndex: 6
  # A shard's file has one writer, so a new pod waits until the old one is gone.
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      # An evicted shard goes on from its last chunk, however often that happens.
      - action: Ignore
        onPodConditions:
          - {type: DisruptionTarget, status: "True"}
      # The shard is done and has found a violation.
      - action: FailIndex
        onExitCodes: {operator: In, values: [1]}
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shard
          image: seaworthy
          command:
            - sh
            - -c
            - exec /opt/seaworthy/seaworthy sim --seeds "$SEEDS" --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS" --jobs 2 --out /campaign
          envFrom:
            - configMapRef: {name: campaign}
          resources:
            requests: {cpu: "2", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: campaign, mountPath: /campaign}
      volumes:
        - name: campaign
          persistentVolumeClaim: {claimName: campaign}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: campaign-result
spec:
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - {type: DisruptionTarget, status: "True"}
      # A violation, files that do not belong together, or missing seeds: asking again changes nothing.
      - action: FailJob
        onExitCodes: {operator: In, values: [1, 2, 3]}
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: merge
          image: seaworthy
          command:
            - sh
            - -c
            - exec /opt/seaworthy/seaworthy sim merge /campaign --seeds "$SEEDS" --wait "$PATIENCE"
          envFrom:
            - configMapRef: {name: campaign}
          resources:
            requests: {cpu: 100m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: campaign, mountPath: /campaign}
      volumes:
        - name: campaign
          persistentVolumeClaim: {claimName: campaign}
