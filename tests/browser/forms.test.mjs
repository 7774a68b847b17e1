// The public forms of the example app, as visitors use them: with a script and without, in a hurry, and while the Worker is
// down.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pages, ready } from './browser.mjs';

async function fillDemo(page, email) {
  await page.getByLabel('Name').fill('Ada Lovelace');
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('What would you like to see?').fill('The engine.\nAll of it.');
}

const send = (page) => page.getByRole('button', { name: 'Ask for a demo' });
const thanks = (page) => page.getByRole('heading', { name: 'Thank you' }).waitFor();
const formId = (page) => page.locator('input[name=id]').inputValue();

test('a demo request becomes one mail however often its button is clicked, and nobody learns whether the address takes any', async () => {
  const said = [];
  for (const [script, address] of [[true, 'ada@demo.example'], [true, 'bounced+demo@resend.dev'], [false, 'plain@demo.example']]) {
    const page = await pages.visit('/demo', { script });
    await fillDemo(page, address);
    await send(page).dblclick();
    await thanks(page);
    await pages.mailed(address, 'We received your demo request');
    await pages.settledWith(address, 1);
    await page.reload();
    said.push(await page.getByRole('main').innerText());
  }
  assert.deepEqual(new Set(said).size, 1);
});

for (const script of [true, false]) {
  const how = script ? 'with a script' : 'without a script';
  const who = script ? 'script' : 'plain';

  test(`${how}, each error stands beside its field, and what was entered stays`, async () => {
    const page = await pages.visit('/demo', { script });
    await fillDemo(page, 'nobody');
    await page.getByLabel('Name').fill('www.example.com');
    const id = await formId(page);
    await send(page).click();
    const email = page.getByLabel('Email');
    await page.getByRole('alert').waitFor();
    assert.equal(await email.getAttribute('aria-invalid'), 'true');
    assert.match(await page.locator(`[id="${(await email.getAttribute('aria-describedby')).trim()}"]`).innerText(), /one complete email address/);
    assert.equal(await email.inputValue(), 'nobody');
    assert.equal(await page.getByLabel('Name').inputValue(), 'www.example.com');
    assert.equal(await page.getByLabel('What would you like to see?').inputValue(), 'The engine.\nAll of it.');
    assert.equal(await formId(page), id);
    // The list above the form leads to the fields.
    await page.getByRole('alert').getByRole('link', { name: 'Email' }).click();
    assert.equal(await email.evaluate((field) => field === document.activeElement), true);

    await page.getByLabel('Name').fill('Ada');
    await email.fill(`corrected-${who}@demo.example`);
    await send(page).click();
    await thanks(page);
    await pages.settledWith(`corrected-${who}@demo.example`, 1);
  });

  test(`${how}, a form whose hidden field the browser filled in goes through the second time`, async () => {
    const page = await pages.visit('/demo', { script });
    await fillDemo(page, `filled-${who}@demo.example`);
    await page.locator('input[name=leaveEmpty]').evaluate((field) => (field.value = 'Ada'));
    await send(page).click();
    await page.getByRole('alert').filter({ hasText: 'It is empty again' }).waitFor();
    await send(page).click();
    await thanks(page);
    await pages.settledWith(`filled-${who}@demo.example`, 1);
  });

  test(`${how}, a form that was sent is not taken for another one`, async () => {
    const page = await pages.visit('/demo', { script });
    const id = await formId(page);
    await fillDemo(page, `again-${who}@demo.example`);
    await send(page).click();
    await thanks(page);
    // A browser that restores the page from before brings its id back, and other words come into it.
    await page.route('**/demo', async (route) => {
      const answer = await route.fetch();
      const body = await answer.text();
      const [, fresh] = body.match(/name="id" value="([^"]+)"/);
      await route.fulfill({ response: answer, body: body.replaceAll(fresh, id) });
    });
    await page.goto('/demo');
    await page.unroute('**/demo');
    if (script) await ready(page);
    assert.equal(await formId(page), id);
    await fillDemo(page, `other-${who}@demo.example`);
    await send(page).click();
    await page.getByRole('alert').filter({ hasText: 'already arrived' }).waitFor();
    assert.notEqual(await formId(page), id);
    await send(page).click();
    await thanks(page);
    await pages.settledWith(`other-${who}@demo.example`, 1);
  });
}

test('without a script, Back and a second press make no second demo request', async () => {
  const page = await pages.visit('/demo', { script: false });
  await fillDemo(page, 'back@demo.example');
  await send(page).click();
  await thanks(page);
  await page.goBack();
  await fillDemo(page, 'back@demo.example');
  await send(page).click();
  await page.getByRole('alert').or(page.getByRole('heading', { name: 'Thank you' })).waitFor();
  await pages.settledWith('back@demo.example', 1);
});

test('while a form is under way its button says so, and sends nothing more', async () => {
  const page = await pages.visit('/demo');
  const held = Promise.withResolvers();
  const sent = [];
  await page.route('**/demo.data*', async (route) => {
    sent.push(route.request().method());
    await held.promise;
    await route.continue();
  });
  await fillDemo(page, 'slow@demo.example');
  await send(page).click();
  // People click a button that says it is busy; the driver would wait for it.
  await page.getByRole('button', { name: 'Sending…' }).click({ force: true });
  await page.getByLabel('Email').press('Enter');
  held.resolve();
  await thanks(page);
  assert.deepEqual(sent, ['POST']);
});

test('where the app itself cannot be reached, the form stays, and counts once', async () => {
  const page = await pages.visit('/demo');
  await fillDemo(page, 'tunnel@demo.example');
  const id = await formId(page);
  await page.context().setOffline(true);
  await send(page).click();
  await page.getByRole('alert').filter({ hasText: 'What you entered is still here' }).waitFor();
  assert.equal(await page.getByLabel('Email').inputValue(), 'tunnel@demo.example');
  assert.equal(await formId(page), id);
  await page.context().setOffline(false);
  await send(page).click();
  await thanks(page);
  await pages.settledWith('tunnel@demo.example', 1);
});

test('where something before the app answers with an error page, the form stays, and counts once', async () => {
  const page = await pages.visit('/demo');
  await fillDemo(page, 'gateway@demo.example');
  const id = await formId(page);
  // The app takes the form, and its answer is lost on the way.
  const taken = [];
  await page.route('**/demo.data*', async (route) => {
    taken.push((await route.fetch({ headers: { ...route.request().headers(), origin: pages.app.url } })).status());
    await route.fulfill({ status: 502, contentType: 'text/html', body: '<!doctype html><title>Bad gateway</title>' });
  });
  await send(page).click();
  await page.getByRole('alert').filter({ hasText: 'What you entered is still here' }).waitFor();
  assert.deepEqual([await formId(page), await page.getByLabel('Email').inputValue()], [id, 'gateway@demo.example']);
  assert.ok(taken.length === 1 && taken[0] < 300, `the app answered ${taken}`);
  await page.unroute('**/demo.data*');
  await send(page).click();
  await thanks(page);
  await pages.settledWith('gateway@demo.example', 1);
});

test('many forms with one address make few mails, and the last visitor is told', async () => {
  for (let count = 0; count < 5; count += 1) {
    const { status } = await pages.send('/demo', { id: `flood-${count}-form`, name: 'Ada', email: `fl.ood+${count}@demo.example` });
    assert.equal(status, 302);
  }
  const page = await pages.visit('/demo');
  await fillDemo(page, 'fl.ood+5@demo.example');
  await send(page).click();
  await page.getByRole('alert').filter({ hasText: 'Please wait an hour' }).waitFor();
  assert.equal(await page.getByLabel('Email').inputValue(), 'fl.ood+5@demo.example');
  await pages.settledWith('fl.ood+', 5);
});

test('a form that another site sends is refused', async () => {
  const form = new URLSearchParams({ id: 'from-another-site', name: 'Ada', email: 'foreign@demo.example' });
  for (const origin of ['https://evil.example', 'null', undefined]) {
    for (const path of ['/demo', '/demo.data']) {
      const answer = await fetch(pages.app.url + path, { method: 'POST', body: form, headers: origin ? { origin } : {} });
      assert.equal(answer.status, 403, `${path} from ${origin}`);
    }
  }
  await pages.settledWith('foreign@demo.example', 0);
});

for (const script of [true, false]) {
  test(`while the Worker is down the visitor is told, ${script ? 'with' : 'without'} a script, and a retry makes one mail`, async () => {
    const to = `patient-${script}@demo.example`;
    const page = await pages.visit('/demo', { script });
    await fillDemo(page, to);
    const id = await formId(page);
    // The local queues live in the Worker: nothing may wait in them when it goes.
    await pages.settledWith(to, 0);
    await pages.stack.killWorker();
    await send(page).click();
    await page.getByRole('alert').filter({ hasText: 'Please send it again in a minute' }).waitFor();
    assert.deepEqual([await formId(page), await page.getByLabel('Email').inputValue()], [id, to]);
    await pages.stack.startWorker();
    await send(page).click();
    await thanks(page);
    await pages.mailed(to, 'We received your demo request');
    await pages.settledWith(to, 1);
  });
}
