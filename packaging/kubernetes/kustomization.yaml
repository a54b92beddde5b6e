# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0


# A cluster of three nodes. It needs an image, a Secret and, for its first start, a ConfigMap: see docs/operating/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - disruptionbudget.yaml
  - services.yaml
  - statefulset.yaml
