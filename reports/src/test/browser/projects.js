import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const EOSLINT = process.env.EOSLINT ?? fileURLToPath(new URL('../../../../eoslint', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'eoslint-map-'));
process.on('exit', () => rmSync(scratch, { recursive: true }));

/** Names that mean something in HTML, Markdown or Mermaid. */
export const AWKWARD_TOPICS = [
  '</script><img src=x onerror="document.title=1">',
  'a"]) --> b(["c',
  '`*code*` | pipe \\',
  '%%{init: {}}%% &lt; #quot; #35;',
  'end',
  'direction TB',
  '__consumer_offsets__',
  '1. www.example.com',
  'fa:fa-user $$x$$',
  'style x fill:#f00;',
  '注文 😀',
];

const SETTINGS = {
  plain: '',
  transactional: `spring.kafka.producer.transaction-id-prefix=\${POD_NAME}-
spring.kafka.consumer.isolation-level=read_committed`,
  constantId: `spring.kafka.producer.transaction-id-prefix=ferries-
spring.kafka.consumer.isolation-level=read_committed`,
  manual: 'spring.kafka.listener.ack-mode=manual_immediate',
};

const send = (topic) => `kafka.send(${JSON.stringify(topic)}, id).join();`;
const UPSERT = 'jdbc.update("INSERT INTO stock (id) VALUES (?) ON CONFLICT (id) DO NOTHING", id);';
const POST = 'rest.postForObject("https://payments.example.com/charges", id, String.class);';
const ACKNOWLEDGE = 'ack.acknowledge();';

/** Returns the files of a Spring Boot module with a listener for each [class, topic, ...statements]. */
function service(name, settings, listeners) {
  const files = {
    [`${name}/pom.xml`]: `<project><modelVersion>4.0.0</modelVersion><groupId>shop</groupId>
      <artifactId>${name}</artifactId><version>1</version></project>`,
    [`${name}/src/main/resources/application.properties`]: `spring.kafka.consumer.group-id=${name}
spring.kafka.consumer.auto-offset-reset=earliest
${settings}
`,
    [`${name}/src/main/java/${name}/Application.java`]: `package ${name};
@org.springframework.boot.autoconfigure.SpringBootApplication
class Application {}`,
  };
  for (const [type, topic, ...statements] of listeners) {
    files[`${name}/src/main/java/${name}/${type}.java`] = `package ${name};

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestTemplate;

@Service
class ${type} {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired JdbcTemplate jdbc;
  @Autowired RestTemplate rest;

  @KafkaListener(topics = ${JSON.stringify(topic)})
  void on(String id${statements.includes(ACKNOWLEDGE) ? ', Acknowledgment ack' : ''}) {
    ${statements.join('\n    ')}
  }
}
`;
  }
  return files;
}

/** Three pipelines, of which two are connected. */
export const SHOP = {
  ...service('orders', SETTINGS.transactional, [
    ['Pricing', 'orders', send('priced-orders')],
    ['Billing', 'priced-orders', POST, send('invoices')],
  ]),
  ...service('warehouse', SETTINGS.plain, [['Stock', 'deliveries', UPSERT]]),
};

/** Eighty pipelines: a tree of forty, ten pairs, and twenty on their own. */
export const ENTERPRISE = (() => {
  const modules = [
    ['orders', SETTINGS.transactional, []],
    ['billing', SETTINGS.plain, []],
    ['shipping', SETTINGS.transactional, []],
    ['audit', SETTINGS.manual, []],
  ];
  for (let number = 0; number < 80; number++) {
    const [name, , listeners] = modules[number % modules.length];
    const upstream = number < 40 ? Math.floor((number - 1) / 3) : number < 60 && number % 2 ? number - 1 : -1;
    listeners.push([
      `Handler${number}`,
      upstream < 0 ? `source-${number}` : `events-${upstream}`,
      ...(name === 'audit' ? [ACKNOWLEDGE] : []),
      ...(number % 7 === 3 ? [POST] : []),
      number % 5 === 4 && number > 13 ? UPSERT : send(`events-${number}`),
    ]);
  }
  return Object.assign({}, ...modules.map((module) => service(...module)));
})();

export const AWKWARD = service('relay', SETTINGS.plain, [['Relay', 'in', ...AWKWARD_TOPICS.map(send)]]);

/** Two overloads that write to different tables. One has no guarantee, and that of the other is unknown. */
export const LOOKALIKES = {
  ...service('ledger', SETTINGS.plain, []),
  'ledger/src/main/java/ledger/Ledger.java': `package ledger;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@org.springframework.stereotype.Service
class Ledger {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired org.springframework.jdbc.core.JdbcTemplate jdbc;

  @KafkaListener(topics = "payments")
  void on(String id) {
    jdbc.update("INSERT INTO payments (id) VALUES (?)", id);
    kafka.send("booked", id);
  }

  @KafkaListener(topics = "refunds${'-long'.repeat(20)}", containerFactory = "elsewhere")
  void on(String id, String replyTo) {
    jdbc.update("INSERT INTO refunds (id) VALUES (?)", id);
    kafka.send(replyTo, id).join();
  }
}
`,
};

export const LONG_TOPIC = 'banking.payments.settlement.confirmation-requested.retry.v1';

/** A constant id, a request without a key, and ten listeners whose container factory is missing. */
export const FERRIES = {
  ...service('ferries', SETTINGS.constantId, [['Billing', 'bookings', POST, send('invoices')]]),
  'ferries/src/main/java/ferries/Routes.java': `package ferries;

import org.springframework.kafka.annotation.KafkaListener;

@org.springframework.stereotype.Service
class Routes {
${Array.from({ length: 10 }, (unused, number) => `  @KafkaListener(topics = "r${number}", containerFactory = "<img>") void on${number}(String id) {}`).join('\n')}
}
`,
};

/** Two services with the same id. That is a finding, and also a gap in their verdicts. */
export const RIVALS = {
  ...service('north', SETTINGS.constantId, [['North', LONG_TOPIC, send('invoices')]]),
  ...service('south', SETTINGS.constantId, [['South', 'orders', send('invoices')]]),
};

/** Writes a project, and returns the files of its map by format. */
export function mapOf(files) {
  const root = write(files);
  const maps = { html: join(root, 'map.html'), markdown: join(root, 'map.md'), text: join(root, 'map.txt') };
  eoslint('map', ...Object.entries(maps).map(([format, file]) => `--format=${format}=${file}`), root);
  return maps;
}

/** Writes a project, and returns the HTML report of its check. */
export function reportOf(files, ...options) {
  const root = write(files);
  const report = join(root, 'report.html');
  eoslint('check', '--fail-on=never', `--format=html=${report}`, ...options, root);
  return report;
}

function write(files) {
  const root = mkdtempSync(join(scratch, 'project-'));
  for (const [name, content] of Object.entries({ '.eoslint.yml': '', ...files })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

function eoslint(command, ...options) {
  const run = spawnSync(EOSLINT, [command, ...options], { encoding: 'utf8' });
  if (run.status !== 0) {
    throw new Error(`eoslint ${command} ended with ${run.status ?? run.error}: ${run.stderr}`);
  }
}
