/** A diagram that fits no better is scrolled, so that its text stays readable. */
const SMALLEST_FIT = 0.5;

/** No diagram is made smaller than this for the sake of the legend or of another diagram. */
const READABLE_FIT = 0.75;

const main = part('main', HTMLElement);
const panel = part('#details', HTMLElement);
const search = part('#search', HTMLInputElement);
const moduleChoice = part('#module', HTMLSelectElement);
const withFindings = part('#with-findings', HTMLInputElement);

const drawings = data.diagrams.map(draw);
const rows = tableRows(openPipeline);
const mapView = html('div', { id: 'map' }, ...drawings.map((drawing) => drawing.element));
const findingsList = findingsView(openPipeline);
const views = [
  { name: 'Map', element: drawings.length > 0 ? mapView : noPipelines(), filtered: drawings.length > 0 },
  ...(drawings.length > 0 ? [{ name: 'Table', element: tableView(rows.values()), filtered: true }] : []),
  { name: `Findings (${openGroups.length})`, element: findingsList, filtered: false },
  {
    name: `Not checked (${data.notChecked.length})`,
    element: notCheckedView(openPipeline),
    filtered: false,
  },
].map((view, index) => ({ ...view, tab: button({}, () => show(index), view.name) }));

/** @type {Set<Guarantee>} */
const chosenVerdicts = new Set();
let currentView = views[0];
let zoom = 1;
/** @type {Vertex | undefined} */
let selected;
/** @type {Element | null} What had the focus before the details got it. */
let previousFocus = null;

function noPipelines() {
  const hint = data.notChecked.length > 0 ? ' Some code was not checked: see “Not checked”.' : '';
  return html('div', { class: 'empty' }, html('h2', {}, 'No Kafka pipelines were found.'), data.summary + hint);
}

/** @param {number} index */
function show(index) {
  currentView = views[index];
  for (const view of views) {
    view.element.hidden = view !== currentView;
    view.tab.setAttribute('aria-pressed', String(view === currentView));
  }
  part('#filters', HTMLElement).hidden = !currentView.filtered;
  part('#zoom', HTMLElement).hidden = currentView.element !== mapView;
  main.scrollTo(0, 0);
  applyFilters();
}

/** @param {Pipeline} pipeline */
function matches(pipeline) {
  const topics = pipeline.inputs.map((input) => input.topic);
  const text = [pipeline.id, pipeline.framework, ...topics, ...writesOf(pipeline).map(targetOf)].join('\n');
  return (
    (chosenVerdicts.size === 0 || chosenVerdicts.has(pipeline.verdict)) &&
    (moduleChoice.selectedIndex === 0 || moduleChoice.value === ownerOf(pipeline)) &&
    (!withFindings.checked || openFindingsOf(pipeline.id).length > 0) &&
    text.toLowerCase().includes(search.value.trim().toLowerCase())
  );
}

/** Hides the diagrams without a match. In the others, the rest stays as faded context. */
function applyFilters() {
  const ids = new Set(allPipelines.filter(matches).map((pipeline) => pipeline.id));
  /** @param {Vertex} vertex */
  const isMatch = (vertex) => vertex.kind === 'pipeline' && ids.has(vertex.id);
  /** @param {Arrow} arrow */
  const touchesMatch = (arrow) => isMatch(arrow.from) || isMatch(arrow.to);
  for (const { element, vertices, arrows } of drawings) {
    element.toggleAttribute('hidden', !vertices.some(isMatch));
    for (const vertex of vertices) {
      const isShown = isMatch(vertex) || [...vertex.incoming, ...vertex.outgoing].some(touchesMatch);
      vertex.element.classList.toggle('faded', !isShown);
    }
    arrows.forEach((arrow) => arrow.element.classList.toggle('faded', !touchesMatch(arrow)));
  }
  for (const [id, row] of rows) {
    row.hidden = !ids.has(id);
  }
  const ofPeers = data.map.peerPipelines?.length;
  const all = counted(rows.size, 'pipeline') + (ofPeers ? `, ${ofPeers} from peers` : '');
  part('#shown', HTMLElement).textContent = ids.size === rows.size ? all : `${ids.size} of ${all}`;
  part('#no-match', HTMLElement).hidden = ids.size > 0 || !currentView.filtered;
}

function changeFilters() {
  applyFilters();
  const first = mapView.querySelector('.diagram:not([hidden]) .pipeline:not(.faded)');
  first?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

/** @param {string} id */
function openPipeline(id) {
  const vertex = drawings.flatMap((each) => each.vertices).find((each) => each.kind === 'pipeline' && each.id === id);
  openPanel(vertex, true);
}

/**
 * @param {Vertex | undefined} vertex what to describe, instead of the legend
 * @param {boolean} movesFocus
 */
function openPanel(vertex, movesFocus) {
  if (!panel.contains(document.activeElement)) {
    previousFocus = document.activeElement;
  }
  select(vertex);
  const close = button({ class: 'close', 'aria-label': 'Close' }, closePanel, '×');
  panel.replaceChildren();
  fill(panel, {}, [close, ...(vertex ? detailsOf(vertex, openPipeline) : legend())]);
  panel.hidden = false;
  panel.scrollTo(0, 0);
  vertex?.element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  if (movesFocus) {
    panel.focus();
  }
}

function closePanel() {
  const returnTo = (currentView.element === mapView && selected?.element) || previousFocus;
  select(undefined);
  panel.hidden = true;
  if (returnTo instanceof HTMLElement || returnTo instanceof SVGElement) {
    returnTo.focus();
  }
}

/** @param {Vertex | undefined} vertex */
function select(vertex) {
  selected = vertex;
  mapView.querySelectorAll('.selected').forEach((element) => element.classList.remove('selected'));
  for (const each of vertex ? [vertex, ...vertex.incoming, ...vertex.outgoing] : []) {
    each.element.classList.add('selected');
  }
}

/** @param {number} factor 1 fits each diagram to the window */
function zoomTo(factor) {
  zoom = Math.min(Math.max(factor, 0.1), 4);
  const room = main.clientWidth - 32;
  const fits = data.diagrams.map(({ bounds }) => Math.max(Math.min(room / bounds.width, 1), SMALLEST_FIT));
  // Diagrams side by side look best at one scale.
  const common = Math.max(Math.min(...fits), READABLE_FIT);
  drawings.forEach(({ element, diagram }, index) => {
    const scale = Math.min(fits[index], common) * zoom;
    element.setAttribute('width', String(Math.floor(diagram.bounds.width * scale)));
  });
}

/** @param {boolean} dark */
function useTheme(dark) {
  document.documentElement.dataset.theme = dark ? 'dark' : 'light';
  part('#theme', HTMLElement).textContent = dark ? 'Light theme' : 'Dark theme';
}

function addFilters() {
  for (const verdict of [...MEANINGS.keys()].filter((each) => data.map.summary.verdicts[each] > 0)) {
    const toggle = () => {
      if (!chosenVerdicts.delete(verdict)) {
        chosenVerdicts.add(verdict);
      }
      chip.setAttribute('aria-pressed', String(chosenVerdicts.has(verdict)));
      changeFilters();
    };
    const count = html('b', {}, String(data.map.summary.verdicts[verdict]));
    const chip = button(
      { class: 'badge', 'data-verdict': verdict, 'aria-pressed': 'false' },
      toggle,
      `${verdictName(
        verdict,
        data.map.pipelines.some((each) => each.verdict === verdict && each.dropsRecords),
      )}: `,
      count,
    );
    part('#verdicts', HTMLElement).append(chip);
  }
  const modules = [...new Set(allPipelines.map(ownerOf))].sort();
  moduleChoice.append(...modules.map((module) => html('option', { value: module }, module || '(root)')));
  moduleChoice.hidden = modules.length < 2;
  [search, moduleChoice, withFindings].forEach((filter) => filter.addEventListener('input', changeFilters));
}

function addControls() {
  const zoomIn = () => zoomTo(zoom * 1.25);
  const zoomOut = () => zoomTo(zoom / 1.25);
  const fit = () => zoomTo(1);
  part('#zoom-in', HTMLElement).addEventListener('click', zoomIn);
  part('#zoom-out', HTMLElement).addEventListener('click', zoomOut);
  part('#zoom-fit', HTMLElement).addEventListener('click', fit);
  part('#legend', HTMLElement).addEventListener('click', () =>
    panel.hidden || selected ? openPanel(undefined, true) : closePanel(),
  );
  window.addEventListener('resize', () => zoomTo(zoom));

  const shortcuts = new Map([
    ['/', () => (currentView.element.querySelector('input') ?? search).focus()],
    ['+', zoomIn],
    ['-', zoomOut],
    ['0', fit],
  ]);
  document.addEventListener('keydown', (event) => {
    const shortcut = shortcuts.get(event.key);
    const isTyping = event.target instanceof Element && event.target.matches('[type=search], select');
    if (event.key === 'Escape' && !panel.hidden && !isTyping) {
      closePanel();
    } else if (shortcut && !isTyping && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      shortcut();
    }
  });

  const systemTheme = matchMedia('(prefers-color-scheme: dark)');
  useTheme(systemTheme.matches);
  systemTheme.addEventListener('change', () => useTheme(systemTheme.matches));
  part('#theme', HTMLElement).addEventListener('click', () =>
    useTheme(document.documentElement.dataset.theme !== 'dark'),
  );
}

main.append(...views.map((view) => view.element));
part('#views', HTMLElement).append(...views.map((view) => view.tab));
part('#incomplete', HTMLElement).hidden = data.map.summary.complete;
Object.assign(part('#drops', HTMLElement), { textContent: data.dropNote, hidden: data.dropNote === '' });
if (data.project !== '') {
  document.title = `${data.project} · eoslint`;
  part('h1', HTMLElement).textContent = `Delivery guarantees of ${data.project}`;
}
drawings.forEach((drawing) => enableNavigation(drawing, openPanel));
addFilters();
addControls();
const opensOnFindings = data.firstView === 'findings' && location.hash !== '#map';
// The texts of the map can only be measured while it is shown.
show(0);
openPanel(undefined, false);
panel.hidden =
  opensOnFindings ||
  drawings.length === 0 ||
  innerWidth < innerHeight ||
  data.diagrams.some(({ bounds }) => bounds.width * READABLE_FIT > main.clientWidth);
zoomTo(1);
shortenTexts(mapView);
if (opensOnFindings) {
  show(views.findIndex((view) => view.element === findingsList));
}
