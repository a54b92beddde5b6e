zones: [a, b]
---
port: 8080
