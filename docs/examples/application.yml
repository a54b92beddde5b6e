server:
  port: 8080 # behind the proxy
currency: EUR
