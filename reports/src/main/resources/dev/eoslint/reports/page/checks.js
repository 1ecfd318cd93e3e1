const CHECKS = new Map([
  ['auto-commit', 'Auto-commit is off'],
  ['isolation-level', 'Consumers read committed records'],
  ['transactional-id', 'Transactional ids are unique'],
  ['effects', 'Writes and requests are safe to repeat'],
]);

/** From the worst to the best. */
const OUTCOMES = ['failed', 'not-checked', 'accepted', 'passed', 'not-applicable'];

/**
 * Returns the items of a check for each outcome that has some.
 *
 * @param {string} check
 */
function outcomesOf(check) {
  return OUTCOMES.map((outcome) => {
    const items = data.mainChecks.filter((item) => item.check === check && item.outcome === outcome);
    return { outcome, items, label: `${items.length} ${outcome.replace('-', ' ')}` };
  }).filter(({ items }) => items.length > 0);
}

/**
 * Returns a card for each main check. Pressing one lists its places.
 *
 * @param {(check: string | undefined) => void} choose gets the check whose card is pressed
 */
function checksOverview(choose) {
  const places = html('div', {});
  const cards = [...CHECKS].map(([check, title]) => {
    const outcomes = outcomesOf(check);
    const toggle = () => {
      const isChosen = card.getAttribute('aria-pressed') === 'false';
      cards.forEach((each) => each.setAttribute('aria-pressed', String(isChosen && each === card)));
      places.replaceChildren(...(isChosen ? outcomes.map(outcomeDetails) : []));
      choose(isChosen ? check : undefined);
    };
    const card = button(
      { class: 'check', 'data-outcome': outcomes.at(0)?.outcome ?? 'not-applicable', 'aria-pressed': 'false' },
      toggle,
      html('b', {}, title),
      ...outcomes.map(({ outcome, label }) => html('span', { 'data-outcome': outcome }, label)),
      outcomes.length === 0 && html('span', {}, 'found nothing to check'),
    );
    return card;
  });
  return html(
    'section',
    { id: 'checks' },
    html('h2', {}, 'The four main checks'),
    html('div', { class: 'cards' }, ...cards),
    places,
  );
}

/** @param {{outcome: string, items: CheckedItem[], label: string}} places */
function outcomeDetails({ outcome, items, label }) {
  return html(
    'details',
    { 'data-outcome': outcome },
    html('summary', {}, label),
    html('ul', {}, ...items.map(({ reason, location }) => html('li', {}, reason, position(location)))),
  );
}
