/** @type {PageData} */
const data = JSON.parse(part('#data', HTMLScriptElement).text, (key, value) =>
  // A name must not reverse the text around it.
  typeof value === 'string' ? value.replace(/[\p{Bidi_Control}]|(?!\t)\p{Cc}/gu, '\uFFFD') : value,
);

/** @type {Map<Guarantee, string>} */
const MEANINGS = new Map([
  ['exactly-once', 'Once, for consumers that read committed records. It only holds inside Kafka.'],
  ['effectively-once', 'It can run twice, but a key, its nature or a stored offset absorbs that.'],
  ['at-least-once', 'Never lost, but it can happen twice.'],
  ['at-most-once', 'Never twice, but it can be lost.'],
  ['none', 'It can be lost, and it can happen twice.'],
  ['unknown', 'The sources do not decide.'],
]);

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
const openFindings = [...data.findings].sort(
  (one, other) => SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity),
);
const closedFindings = [...data.accepted, ...data.suppressed];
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
  return pipeline.peer === undefined ? pipeline.name : `${pipeline.name} [peer ${pipeline.peer}]`;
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
