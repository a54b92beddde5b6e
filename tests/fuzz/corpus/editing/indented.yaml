--- # note
  a:
      b: ü
      c:
          - d: 1
            e: 2
  f: 3