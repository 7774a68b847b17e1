// A Worker that lets tests use Resend's SDK inside workerd. It performs the SDK call described in the request body.
// Without a `baseUrl` parameter, it reaches Sealpost through the service binding.
import { Resend } from 'resend';
import { BoundResend } from '../../../examples/recipes/service-binding.ts';
import { call } from './call.mjs';

export default {
  async fetch(request, env) {
    const { key, baseUrl } = Object.fromEntries(new URL(request.url).searchParams);
    const resend = baseUrl ? new Resend(key, { baseUrl }) : new BoundResend(key, env.SEALPOST);
    return Response.json(await call(resend, await request.text(), (list) => new Uint8Array(list)));
  },
};
