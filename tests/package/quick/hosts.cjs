// Loaded into each Node process of a deployment test: an https address leads to the server on this machine that stands for its host,
// or else to a closed port.
const http = require('node:http');
const https = require('node:https');

https.request = (url, ...more) => {
  const hosts = JSON.parse(process.env.SEALPOST_TEST_HOSTS ?? '{}');
  const { host, pathname, search } = new URL(url);
  return http.request(`${hosts[host] ?? 'http://127.0.0.1:1'}${pathname}${search}`, ...more);
};
