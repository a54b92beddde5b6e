zones: [a, b
