// Uploads the Worker together with its R2 bucket for large attachments. R2 is optional, so an account or token that
// cannot use it gets a Worker without the bucket.
import { Failure, sayPart } from '../lib/say.mjs';
import { BucketNotBound } from './account.ts';
import type { Deploying } from './steps.ts';
import type { Upload } from './upload.ts';

/** The reasons why a deployment gets no bucket, each with its remedy. */
const NO_BUCKET_REASONS = {
  noR2: {
    why: 'your Cloudflare account has no R2',
    remedy: 'turn it on at dash.cloudflare.com, under R2 Object Storage',
  },
  noPermission: {
    why: 'your Cloudflare token may not use R2',
    remedy: 'give it the permission "Workers R2 Storage: Edit"',
  },
};

/** Returns the Worker's host names. `hasFiles` means that stored mails need the bucket, which makes it mandatory. */
export async function uploadWithBucket(
  { account, environment, hasFiles }: Deploying,
  upload: Upload,
): Promise<string[]> {
  const { bucket } = environment;
  if (!bucket?.bucket_name) return account.upload(upload);
  const name = bucket.bucket_name;
  const outcome = await account.createBucket(name, bucket.jurisdiction);
  if (outcome === 'created' || outcome === 'exists') {
    sayPart('bucket', `${name} ${outcome === 'created' ? 'was made' : 'is there'}`);
    return account.upload(upload);
  }
  if (outcome === 'noPermission') {
    // Somebody else may have made it, and a token that cannot make a bucket may still bind one.
    try {
      const hosts = await account.upload(upload);
      sayPart('bucket', `${name} is there`);
      return hosts;
    } catch (error) {
      if (!(error instanceof BucketNotBound)) throw error;
    }
  }
  const { why, remedy } = NO_BUCKET_REASONS[outcome];
  const nextStep = `${remedy}, and ${environment.deployAgain}`;
  if (hasFiles)
    throw new Failure(
      `Mails in the database have files in the bucket ${name}, but ${why}. Nothing was uploaded: ${nextStep}.`,
    );
  // The second argument is the binding to leave out.
  const hosts = await account.upload(upload, bucket);
  sayPart(
    'bucket',
    `none, since ${why}. The files of a mail may have 2 MiB instead of 20. For larger ones, ${nextStep}.`,
  );
  return hosts;
}
