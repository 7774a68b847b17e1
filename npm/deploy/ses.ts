// The instructions that `deploy` and `check` print for Amazon SES: the IAM policy for the Worker's key, and the
// commands that route SES's events to the Worker through SNS.
import { domainsOf } from './dns/senders.ts';
import type { Environment } from './environment.ts';
import type { Deploying } from './steps.ts';

/** Without OPEN and CLICK, for which SES would rewrite the mails. */
const EVENTS = 'SEND,DELIVERY,DELIVERY_DELAY,BOUNCE,COMPLAINT,REJECT';

/** By default, SNS drops an event after a minute of refusals. It allows an hour at most. */
const RETRIES = {
  healthyRetryPolicy: { numRetries: 29, minDelayTarget: 20, maxDelayTarget: 120, backoffFunction: 'linear' },
};

/** What is left to do at AWS. Nothing shows whether the user has subscribed the Worker, so that is asked only once. */
export async function newSesSteps({ environment, secrets, url, senders, running }: Deploying): Promise<string[]> {
  const hasTopic = environment.trimmedVariable('SES_TOPIC_ARN');
  if (hasTopic && !secrets.nextFile.addressSteps) return [];
  const domains = domainsOf('ses', senders);
  // An account in use may have its topic before the first deployment.
  const policy = hasTopic && !running ? [policyStep(environment, domains)] : [];
  return [...policy, ...sesSteps(environment, url, domains)];
}

export function policyStep(environment: Environment, domains: string[]): string {
  const region = environment.trimmedVariable('SES_REGION');
  const statement = {
    Effect: 'Allow',
    Action: ['ses:SendEmail', 'ses:SendRawEmail'],
    // In the sandbox, SES also asks for the recipient's identity. And it asks for the default configuration set of the
    // sender's identity, whose name is not known here.
    Resource: ['identity/*', 'configuration-set/*'].map((resource) => `arn:aws:ses:${region}:*:${resource}`),
    Condition: { StringLike: { 'ses:FromAddress': domains.map((domain) => `*@${domain}`) } },
  };
  return `Give the IAM user of the Worker's key this policy, which is all that it needs. Add the domain of any sender that an app names, or that you configure later:
  ${JSON.stringify({ Version: '2012-10-17', Statement: [statement] })}`;
}

export function sesSteps(environment: Environment, workerUrl: string, domains: string[]): string[] {
  const [region, topic, givenSet] = ['SES_REGION', 'SES_TOPIC_ARN', 'SES_CONFIGURATION_SET'].map((name) =>
    environment.trimmedVariable(name),
  );
  const subscribe = (arn: string, topicRegion = region): string =>
    `  aws sns subscribe --region ${topicRegion} --topic-arn ${arn} --protocol https --notification-endpoint ${workerUrl}/v1/receipts/ses --attributes '${JSON.stringify({ DeliveryPolicy: JSON.stringify(RETRIES) })}'`;
  if (topic) {
    const missingSetNotice = givenSet
      ? ''
      : '\nSES_CONFIGURATION_SET is not set, so events come only from senders whose identity has a default set that leads to this topic.';
    // The region is the fourth field of `arn:aws:sns:REGION:…`.
    return [
      `Subscribe the Worker to SES's events, unless you have done so for this address. It confirms by itself:\n${subscribe(topic, topic.split(':')[3])}${missingSetNotice}`,
    ];
  }
  const { name } = environment.config;
  const set = givenSet || name;
  const setNotice = givenSet
    ? `Leave out the first if ${set} exists`
    : `If your domain has a default configuration set, use its name in place of the set ${set}, and leave out the first, or Sealpost's emails lose its settings and events`;
  const events = `For SES's events, run these with your own AWS login. ${setNotice}:
  aws sesv2 create-configuration-set --region ${region} --configuration-set-name ${set}
  TOPIC=$(aws sns create-topic --region ${region} --name ${name}-events --attributes SignatureVersion=2 --query TopicArn --output text); echo "$TOPIC"
  aws sesv2 create-configuration-set-event-destination --region ${region} --configuration-set-name ${set} --event-destination-name sealpost --event-destination "Enabled=true,MatchingEventTypes=[${EVENTS}],SnsDestination={TopicArn=$TOPIC}"
Under [${environment.varsTable}] in wrangler.toml, set SES_CONFIGURATION_SET = "${set}", and SES_TOPIC_ARN to what was printed. Run \`${environment.deployCommand}\`, and only then:
${subscribe('"$TOPIC"')}`;
  return [policyStep(environment, domains), events];
}
