// The official client and the Worker against a real sqld: node tests/clients/sqld.mjs
//
// Where the server cannot be had, the script says so on stderr and exits with 75, for the caller to report a skip; any other
// code but 0 is a failure.

import { spawn } from "node:child_process";
import { join } from "node:path";
import { Unavailable, startSqld } from "./sqld-server.mjs";

const UNAVAILABLE = 75;
const ROOT = join(import.meta.dirname, "..", "..");

/** Runs a suite of this folder against the server, with its output shown; true where it passed. */
function suite(name, file, url) {
  console.log(`\n== ${name} against sqld`);
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(import.meta.dirname, file), url], { cwd: ROOT, stdio: "inherit" });
    child.once("error", (error) => {
      console.error(`${file}: ${error.message}`);
      resolve(false);
    });
    child.once("exit", (code) => resolve(code === 0));
  });
}

async function suites() {
  const { url, stop } = await startSqld();
  try {
    const client = await suite("@libsql/client", "libsql.test.mjs", url);
    const worker = await suite("the Worker", "sqld-worker.mjs", url);
    return client && worker;
  } finally {
    await stop();
  }
}

try {
  process.exitCode = (await suites()) ? 0 : 1;
} catch (error) {
  if (!(error instanceof Unavailable)) {
    throw error;
  }
  console.error(`SKIPPED: no real sqld to compare with: ${error.message}`);
  process.exitCode = UNAVAILABLE;
}
