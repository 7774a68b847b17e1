// Sealpost runs the same SQL on two engines: libSQL, and the SQLite of a Durable Object ("the object"). These tests
// check that no query notices a difference. They run in one process, so that the engines start only once.
import './engines/interface.mjs';
import './engines/plans.mjs';
import './engines/long-bodies.mjs';
import './engines/compression.mjs';
