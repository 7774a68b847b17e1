// A Worker that lets tests use Resend's SDK inside workerd. It performs the SDK call described in the request body. The
// query has the SDK's API `key`, and optionally a `baseUrl`. Without one, it reaches Sealpost through the service
// binding.
import { Resend } from 'resend';
import { BoundResend } from '../../../examples/recipes/service-binding.ts';
import { call } from './call.mjs';

export default {
  async fetch(request, env) {
    const { key, baseUrl } = Object.fromEntries(new URL(request.url).searchParams);
    const resend = baseUrl ? new Resend(key, { baseUrl }) : new BoundResend(key, env.SEALPOST);
    // The callback converts an attachment's bytes, which the JSON holds as a list of numbers.
    return Response.json(await call(resend, await request.text(), (list) => new Uint8Array(list)));
  },
};
