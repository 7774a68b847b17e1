import { cloudflare } from '@cloudflare/vite-plugin';
import { reactRouter } from '@react-router/dev/vite';
import { sealpost } from 'sealpost/vite';
import { defineConfig } from 'vite';

export default defineConfig({
  // This app's Sealpost project is the root of the repository. Without `dir` it is the folder `mail`.
  plugins: [sealpost({ dir: '../..' }), cloudflare({ viteEnvironment: { name: 'ssr' } }), reactRouter()],
});
