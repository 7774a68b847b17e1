// Preloaded into each Node process of a deployment test. It redirects `https.request` to the local server that
// `SEALPOST_TEST_HOSTS` lists for the host. Requests to any other host go to a closed local port.
const http = require('node:http');
const https = require('node:https');

https.request = (url, ...more) => {
  const hosts = JSON.parse(process.env.SEALPOST_TEST_HOSTS ?? '{}');
  const { host, pathname, search } = new URL(url);
  return http.request(`${hosts[host] ?? 'http://127.0.0.1:1'}${pathname}${search}`, ...more);
};
