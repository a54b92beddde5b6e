# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

# An example of an application with nesoi as its sidecar: see docs/guides/sidecar.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 4
  strategy:
    rollingUpdate:
      maxUnavailable: 0 # Keeps the old pods while new ones cannot get their file.
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
    spec:
      terminationGracePeriodSeconds: 40 # Includes the 10 s of preStop.
      securityContext:
        # The user of your image. Both containers need the same one, because the file has mode 600.
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: nesoi
          image: REGISTRY/nesoi-client:1
          restartPolicy: Always # Makes this init container a sidecar.
          command:
            - nesoi
            - run
            - --app=shop=/etc/shop/application.yml
            - --reload=curl -fsS -o /dev/null -X POST http://127.0.0.1:8080/reload
            - --check=http://127.0.0.1:8080/health
            - --srv=shop/$(POD)
            - --endpoint=http=http://$(POD_IP):8080/
            - --fallback=5m
            - --ttl=30 # Outlasts the 10 s that the kubelet may wait before it restarts this container.
            - --drain=10
          env:
            - name: NESOI_NODE
              value: https://nesoi:6553
            - name: NESOI_TOKEN_FILE
              value: /etc/nesoi/token
            - name: NESOI_CA
              value: /etc/nesoi/ca.pem
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          # The application starts when this has succeeded. Add no liveness probe: its failure would run preStop.
          startupProbe:
            exec:
              command: [test, -e, /etc/shop/application.yml]
            periodSeconds: 1
            failureThreshold: 3600
          lifecycle:
            # Removes the host at once. A sidecar gets SIGTERM only after the application has exited.
            # With shareProcessNamespace or hostPID, nesoi is not process 1.
            preStop:
              exec:
                command: [sh, -c, kill -QUIT 1]
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/shop
            - name: credentials
              mountPath: /etc/nesoi
              readOnly: true
      containers:
        - name: shop
          image: REGISTRY/shop:1
          readinessProbe:
            httpGet:
              path: /health
              port: 8080
          lifecycle:
            # The hooks of both containers run at the same time. This one keeps the application serving during --drain.
            preStop:
              sleep:
                seconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config # Mount the whole folder. With subPath, the application would never see a new file.
              mountPath: /etc/shop
              readOnly: true
      volumes:
        - name: config # Also keeps the last good version while the sidecar restarts.
          emptyDir:
            medium: Memory # The file may contain secrets.
        - name: credentials
          secret:
            secretName: shop-nesoi
            defaultMode: 288 # 0440
