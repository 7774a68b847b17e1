#!/usr/bin/env node
// Runs the `sealpost` command in a clone of the repository. Earlier releases had the command at this path.
import '../npm/sealpost.mjs';
