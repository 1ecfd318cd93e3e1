/** @type {PageData} */
const data = JSON.parse(part('#data', HTMLScriptElement).text, (key, value) =>
  // A name must not reverse the text around it.
  typeof value === 'string' ? value.replace(/[\p{Bidi_Control}]|(?!\t)\p{Cc}/gu, '\uFFFD') : value,
);

const MEANINGS = new Map(data.verdicts.map(({ verdict, meaning }) => [verdict, meaning]));

/**
 * @param {Guarantee} verdict
 * @param {boolean} [dropsRecords]
 */
function verdictName(verdict, dropsRecords) {
  return (data.verdicts.find((each) => each.verdict === verdict)?.name ?? verdict) + (dropsRecords ? '*' : '');
}

const placesById = new Map(
  data.diagrams.flatMap(({ nodes }) => nodes.filter(({ place }) => place !== '')).map(({ id, place }) => [id, place]),
);

const allPipelines = [...data.map.pipelines, ...(data.map.peerPipelines ?? [])];
const pipelinesById = new Map(allPipelines.map((pipeline) => [pipeline.id, pipeline]));

/** @param {string} id */
function pipelineOf(id) {
  const pipeline = pipelinesById.get(id);
  if (pipeline === undefined) {
    throw new Error(`There is no pipeline ${id}.`);
  }
  return pipeline;
}

/**
 * @template {{pipelines: string[]}} T
 * @param {T[]} items
 * @returns {(id: string) => T[]} the items that concern a pipeline
 */
function byPipeline(items) {
  /** @type {Map<string, T[]>} */
  const index = new Map();
  for (const item of items) {
    for (const id of item.pipelines) {
      index.set(id, [...(index.get(id) ?? []), item]);
    }
  }
  return (id) => index.get(id) ?? [];
}

const SEVERITIES = ['error', 'warning', 'info'];
const openGroups = [...data.groups].sort(
  (one, other) => SEVERITIES.indexOf(one.findings[0].severity) - SEVERITIES.indexOf(other.findings[0].severity),
);
const openFindings = openGroups.flatMap((group) => group.findings);
const closedFindings = [...data.accepted, ...data.suppressed];
/** @type {FindingGroup[]} */
const closedGroups = closedFindings.map((finding) => ({ findings: [finding], fixes: [{ ...finding, places: [] }] }));
const openFindingsOf = byPipeline(openFindings);
const closedFindingsOf = byPipeline(closedFindings);
const notCheckedOf = byPipeline(data.notChecked);
const routesOf = byPipeline(data.map.routes);

/**
 * @param {Pipeline} pipeline
 * @returns {(Output | Effect)[]}
 */
function writesOf(pipeline) {
  return [...pipeline.outputs, ...pipeline.effects];
}

/** @param {Pipeline} pipeline */
function nameOf(pipeline) {
  const isAmbiguous = allPipelines.some(
    (other) => other !== pipeline && other.name === pipeline.name && other.peer === pipeline.peer,
  );
  const name = isAmbiguous ? `${pipeline.name} (${placesById.get(pipeline.id)})` : pipeline.name;
  return pipeline.peer === undefined ? name : `${name} [peer ${pipeline.peer}]`;
}

/**
 * Returns what the filter of modules calls the place of a pipeline.
 *
 * @param {Pipeline} pipeline
 */
function ownerOf(pipeline) {
  return pipeline.peer === undefined ? pipeline.module : `peer ${pipeline.peer}`;
}

/** @param {Output | Effect} write */
function targetOf(write) {
  return 'topic' in write ? write.topic : `${write.call} (${write.system})`;
}
