import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { launch, visit } from './browser.js';
import { FERRIES, LONG_TOPIC, mapOf, reportOf, RIVALS } from './projects.js';

const report = reportOf(FERRIES, '--min-severity=warning', '--fail-on-unchecked');
const browser = await launch();
after(() => browser.close());

const shownRules = (page) => page.locator('main .finding .severity + code').allTextContents();

test('the report opens with the four checks, and each shows its places and findings', () =>
  visit(browser, report, async (page) => {
    assert.doesNotMatch(await page.getByRole('main').innerText(), /\uFFFD/);
    const cards = page.locator('.check:visible');
    assert.deepEqual(await cards.locator('span:first-of-type').allTextContents(), [
      '10 not checked',
      '10 not checked',
      '1 failed',
      '1 failed',
    ]);

    await cards.nth(2).click();
    assert.deepEqual(await shownRules(page), ['hardcoded-transactional-id']);
    await page.locator('#checks summary').click();
    assert.match(await page.locator('#checks li').innerText(), /application\.properties:3/);

    await cards.nth(0).click();
    assert.deepEqual(await shownRules(page), ['not-checked']);
    await cards.nth(0).click();
    assert.equal((await shownRules(page)).length, 3);
  }));

test('findings are filtered by severity, rule and text', () =>
  visit(browser, report, async (page) => {
    await page.getByLabel('Severity').selectOption('error');
    assert.deepEqual(await shownRules(page), ['not-checked']);
    await page.getByLabel('Rule').selectOption('hardcoded-transactional-id');
    assert.ok(await page.getByText('No finding matches').isVisible());
    await page.getByLabel('Severity').selectOption('');
    assert.equal(await page.getByRole('status').innerText(), '1 of 3 messages');
    await page.getByLabel('Rule').selectOption('');

    await page.getByRole('button', { name: /^Findings/ }).press('/');
    await page.keyboard.type('ferries/billing');
    assert.deepEqual(await shownRules(page), ['external-effect-in-transaction']);
  }));

test('places with one cause are one message, with one fix as code', () =>
  visit(browser, report, async (page) => {
    const message = page.locator('main .finding.error');
    assert.match(await message.innerText(), /in 10 places.*container factory '<img>'/s);
    assert.equal(await message.locator('.snippet').innerText(), '// eoslint:ignore[not-checked] all uses: <reason>');
    assert.equal(await page.locator('img').count(), 0);

    await message.getByText('2 more places').click();
    await message.locator('summary').last().click();
    assert.match(await message.locator('mark:visible').innerText(), /void on9/);
  }));

test('a check lists its undecided places under their cause', () =>
  visit(browser, report, async (page) => {
    await page.getByRole('button', { name: 'Not checked (10)' }).click();
    assert.match(await page.getByRole('main').innerText(), /By cause: unresolved factory \(10\)/);
    assert.ok(await page.getByRole('heading', { name: /container factory '<img>'.*\(10\)/ }).isVisible());
  }));

test('a map counts the same gaps as its text, and shows a long name in full', () => {
  const map = mapOf(RIVALS);
  return visit(browser, map.html, async (page) => {
    const causes = [...readFileSync(map.text, 'utf8').matchAll(/^Not checked: .*?, (\d+) place/gm)];
    const gaps = causes.reduce((sum, [, count]) => sum + Number(count), 0);
    assert.ok(gaps > 0);
    assert.equal(await page.locator('#views button').last().innerText(), `Not checked (${gaps})`);
    assert.ok((await page.locator('.topic .title').allTextContents()).includes(LONG_TOPIC));
  });
});
