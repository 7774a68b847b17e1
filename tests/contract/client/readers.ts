// compare.ts lets the type of an argument grow. But programs also read arguments, in a wrapper or in a hand-written
// client, and a new member of a union breaks those. So today's types must also fit where the released ones are expected.
import type * as Released from 'released-client';
import type * as Today from 'sealpost-client';

declare const given: { [Call in keyof Today.Client]: Parameters<Today.Client[Call]> };
export const read: { [Call in keyof Released.Client]: Parameters<Released.Client[Call]> } = given;
