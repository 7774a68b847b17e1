// `sealpost/vite` for the example app, whose `sealpost` is a link to this folder.
export * from '../npm/vite/index.ts';
