// The example app's orders, which are stored in one D1 batch with their receipts.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, test } from 'node:test';
import { fireSchedule } from '../../npm/lib/stack.mjs';
import { loadWrangler } from '../../npm/lib/wrangler.mjs';
import { clientModule } from '../../scripts/lib/client-build.mjs';
import { exampleApp } from '../../scripts/lib/folders.mjs';
import { until } from '../e2e/harness.mjs';
import { pages, ready } from './browser.mjs';

const MIGRATIONS = join(exampleApp, 'migrations');
const statementsOf = (file) => loadWrangler().unstable_splitSqlQuery(readFileSync(join(MIGRATIONS, file), 'utf8'));
const product = 'Workbook, €18';

describe('orders', () => {
  let db;
  before(async () => {
    db = await pages.app.d1();
    for (const sql of readdirSync(MIGRATIONS).sort().flatMap(statementsOf)) await db.prepare(sql).run();
  });

  /** Waits until no more can come, and expects this many orders and receipts. */
  async function settledWith(email, count) {
    await until(async () => !(await db.prepare('SELECT 1 FROM sealpost_outbox').first()));
    await pages.settledWith(email, count);
    assert.equal(await db.prepare('SELECT count(*) AS n FROM orders WHERE email = ?').bind(email).first('n'), count);
  }

  test("the migration has the client's schema", async () => {
    const { OUTBOX_SCHEMA } = await import(clientModule);
    const compact = (sql) => sql.replace(/\s/g, '');
    assert.deepEqual(statementsOf('0002_sealpost_outbox.sql').map(compact), OUTBOX_SCHEMA.map(compact));
  });

  test('a corrected form makes one order and one receipt, with a script and without', async () => {
    for (const script of [true, false]) {
      const email = `script-${script}@orders.example`;
      const page = await pages.visit('/order', { script });
      await page.getByLabel(product).check();
      await page.getByLabel('Email').fill('buyer@orders');
      await page.getByRole('button').click();
      await page.getByRole('alert').getByText('one complete email address').waitFor();
      await page.getByLabel('Email').fill(email);
      await page.getByRole('button').dblclick();
      await page.getByRole('heading', { name: 'Thank you' }).waitFor();
      await settledWith(email, 1);
    }
  });

  async function order(page, email) {
    await page.getByLabel(product).check();
    await page.getByLabel('Email').fill(email);
    await page.getByRole('button').click();
  }
  const thanks = (page) => page.getByRole('heading', { name: 'Thank you' });

  test('without a script, Back and a second press order nothing, until the visitor has been asked', async () => {
    const email = 'back@orders.example';
    const page = await pages.visit('/order', { script: false });
    await order(page, email);
    await thanks(page).waitFor();
    await page.goBack();
    await order(page, email);
    const question = page.getByRole('alert').filter({ hasText: 'You have sent exactly this before' });
    await question.or(thanks(page)).waitFor();
    await settledWith(email, 1);
    await question.waitFor();
    await page.getByRole('button').click();
    await thanks(page).waitFor();
    await settledWith(email, 2);

    await page.getByRole('link', { name: 'Place another order' }).click();
    await order(page, 'friend@orders.example');
    await thanks(page).waitFor();
    await settledWith('friend@orders.example', 1);
  });

  test('Back during a reload of the thanks page shows the form', async () => {
    const page = await pages.visit('/order');
    await order(page, 'hurry@orders.example');
    await thanks(page).waitFor();
    const wentBack = Promise.withResolvers();
    await page.route('**/assets/*.js', (route) => wentBack.promise.then(() => route.continue()));
    await page.reload({ waitUntil: 'commit' });
    await thanks(page).waitFor();
    await page.evaluate(() => history.back());
    await page.waitForFunction(() => location.pathname === '/order');
    wentBack.resolve();
    await page.getByRole('heading', { name: /Place an order|That did not work/ }).waitFor();
    assert.equal(await page.getByRole('heading').innerText(), 'Place an order');
    await ready(page);
    await settledWith('hurry@orders.example', 1);
  });

  test('an order keeps the bare address of what was typed', async () => {
    const send = async (email) => (await pages.send('/order', { id: 'with-a-name', product, email })).status;
    assert.equal(await send('Ann <ann@orders.example>'), 302);
    assert.equal(await send(' ann@orders.example'), 302);
    await settledWith('ann@orders.example', 1);
  });

  test('a repeated form counts once, and a changed one is refused without a receipt', async () => {
    const send = async (email) => (await pages.send('/order', { id: 'repeated', product, email })).status;
    assert.equal(await send('first@orders.example'), 302);
    assert.equal(await send('first@orders.example'), 302);
    assert.equal(await send('other@orders.example'), 409);
    await settledWith('first@orders.example', 1);
    await settledWith('other@orders.example', 0);
  });

  test('the scheduled handler hands over a receipt that its request left behind', async () => {
    const { outboxRow } = await import(clientModule);
    const content = { subject: 'Your receipt', text: product };
    const { id, intent } = outboxRow({
      family: 'notice',
      key: { reference: 'left' },
      to: 'left@orders.example',
      content,
    });
    await db.prepare('INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)').bind(id, intent).run();
    const { ok, detail } = await fireSchedule(pages.app.url);
    assert.ok(ok, detail);
    await pages.mailed('left@orders.example', content.subject);
  });
});
