# note ü
server:   # note
  port: 0x50
  "quoted key": 'it''s'

  # note
  ssl: off
hosts:
- a # note
- name: b
  tags: [x, "y", {k: v}]
- - 1
  - 2
-
  deep: {a: , b: 1}
-
text: |
  one
  two

folded: >-
  three
  four
long: five
  six
tagged: !secret &unused db
tree: !custom
  # note
  leaf: 1
below:
  # note
  value
flow: [
  1, # note
  2
]
empty:
