/**
 * Guesses what a box is. The products are those of containers (`../configs/roles.ts`). A drawing also has clients,
 * managed services, and plain words such as "queue".
 */
import type { KindName } from '../../protocols/systems/parts/kinds.ts';
import { findRoleOfWord } from '../configs/roles.ts';
import type { Label } from './labels.ts';

/**
 * `tool`: serves no requests. `transit`: passes them on, as a firewall does. `app`: clients, unless something calls it. `proxy`: a balancer, unless it stands before
 * different programs. `store`, `queue` and `stream` leave the product open.
 */
export type Role =
  | Exclude<KindName, 'raft' | 'router'>
  | 'tool'
  | 'transit'
  | 'app'
  | 'proxy'
  | 'store'
  | 'queue'
  | 'stream';

/** A Chinese name has no spaces, so its words are matched at its end. */
const WORDS: readonly (readonly [Role, RegExp])[] = [
  ['store', /^(dbs?|databases?|(data)?stores?|storage|buckets?|(data)?warehouse|datalake)$|(数据库|存储|[主从]库)$/],
  ['cache', /^(caches|caching|elasticache|memorystore|memcache|hazelcast|varnish)$|缓存$/],
  [
    'database',
    /^(rds|aurora|dynamo(db)?|documentdb|cosmos(db)?|firestore|spanner|big(table|query)|redshift|snowflake|oracle|sqlserver|(no|my|pg)sql|pg|sqlite|duckdb|tidb|scylla(db)?|cockroachdb|hbase|s3|gcs|oss|minio|blob|qdrant|milvus|pinecone|weaviate|chroma(db)?|solr|meilisearch)\d*$/,
  ],
  ['kafka', /^(msk|kinesis|pulsar|rocketmq|eventhubs?)$/],
  ['rabbitmq', /^(amqp|activemq|sqs|servicebus|bullmq|nats)$/],
  ['queue', /^(queues?|mq|dlq|exchange|brokers?|messagebus)$|(队列|消息中间件)$/],
  ['stream', /^(topics?|streams?|(event)?bus|pubsub|sns|eventbridge)$|总线$/],
  ['balancer', /^((load)?balanc(er|ers|ing)|[aens]?lb)$|负载均衡器?$/],
  ['proxy', /^(gateway|gw|apigw|ingress|cdn|cloudfront|cloudflare|zuul|apisix|frontdoor)$|(网关|代理)$/],
  [
    'service',
    /^((micro)?services?|svc|apis?|backend|bff|workers?|consumers?|producers?|publishers?|subscribers?|listeners?|handlers?|controllers?|processors?|schedulers?|managers?|connectors?|lambda|functions?)$|(服务|消费者|生产者)$/,
  ],
  [
    'clients',
    /^(users?|browsers?|customers?|visitors?|actors?|person|people|mobile|ios|android|postman|usuarios?|navigateur|utilisateurs?|pwa|пользовател[ьи])$|(用户|浏览器|小程序|移动端|手机)$/,
  ],
  [
    'app',
    /^(clients?|clientes?|admins?|operators?|staff|students?|employees?|guests?|players?|developers?|devices?|sensors?|cli|spa|extension)$|(客户端|设备|管理员)$/,
  ],
];

/** Beside the tools that run in containers. Their names have several words. */
const TOOLS =
  /\b(monitoring|observability|logging|tracing|metrics|cloud ?watch|cloud ?trail|datadog|sentry|splunk|elk|opentelemetry|otel|ci ?\/? ?cd|github actions|jenkins|argo ?cd|terraform|ecr|(service|container|schema) (registry|discovery)|config(uration)? server|secrets? manager|key ?vault|iam|nacos|legend)\b|监控|注册中心|配置中心|图例/i;

const TRANSIT =
  /\b(dns|route ?53|(nat|internet|transit|vpn) gateway|internet|igw|firewall|waf|vpc (link|endpoints?|peering))\b|防火墙/gi;

/** Names that are written in two words as well as in one. */
const COMPOUND =
  /\b(sql|event|service|pub|message|front|data|elasti|dynamo|cosmos|rabbit)[ /_-](server|hubs?|bridge|bus|sub|door|lake|cache|db|mq)\b/gi;

function findRole(word: string): Role | undefined {
  const role = WORDS.find(([, pattern]) => pattern.test(word))?.[0] ?? findRoleOfWord(word);
  if (role === null) return 'tool';
  return role === 'balancer' && !/balanc|lb$|均衡/.test(word) ? 'proxy' : (role as Role | undefined);
}

/** The role of each word, the last first: that is the noun. `OrderDB` has two words, and `MongoDB` one. */
function listRoles(text: string): readonly (Role | undefined)[] {
  const words =
    text
      .replace(COMPOUND, '$1$2')
      .replace(/(?<=ingress|gateway)[ _-]?(controller|service)/gi, '')
      .match(/[a-z\d]+|[^\P{L}a-z]+/giu) ?? [];
  const split = (word: string): readonly string[] =>
    findRole(word.toLowerCase()) ? [word] : word.split(/(?<=[a-z])(?=[A-Z\d])|(?<=[A-Z])(?=[A-Z][a-z]|\d)/);
  return words
    .flatMap(split)
    .filter((word) => !/^(\d+|[a-z]|cluster|layer|tier|集群)$/i.test(word))
    .map((word) => findRole(word.toLowerCase().replace(/(集群|层)$/, '')))
    .reverse();
}

const PRODUCTS: readonly (Role | undefined)[] = ['cache', 'database', 'kafka', 'rabbitmq', 'mqtt'];
const OPEN: readonly (Role | undefined)[] = ['store', 'queue', 'stream'];
const PEOPLE: readonly (Role | undefined)[] = ['clients', 'app'];

function guessByTitle(title: string): Role | undefined {
  const rest = title.replace(TRANSIT, ' ');
  const roles = listRoles(rest);
  if (rest !== title && !roles.some(Boolean)) return 'transit';
  const [noun] = roles;
  const isPart = /(service|api|worker)s?$/i.test(title) || [...OPEN, ...PRODUCTS].includes(noun);
  if (roles.includes('tool') || (TOOLS.test(title) && !isPart)) return 'tool';
  // `User data` and `Stream engine` are not what their first words say, while `Redis sessions` and `Mobile app` are.
  const isTelling = (role: Role | undefined): boolean =>
    role !== undefined && (role === noun || !['queue', 'stream', ...PEOPLE].includes(role));
  return roles.find(isTelling) ?? (/\b(mobile|ios|android|browser|client)\b/i.test(title) ? 'app' : undefined);
}

function guessByShape(shape: string): Role | undefined {
  if (/\b(h-cyl|das|horizontal-cylinder)\b/.test(shape)) return 'queue';
  if (/cyl/.test(shape)) return 'store';
  return shape === '' ? undefined : guessByTitle(shape.replace(/[_-]/g, ' '));
}

/**
 * By the title, or else by the shape, by a product that stands alone in the rest of the text, or by the frame.
 * @param frame the title of the frame around the box
 */
export function guessRole({ title, details }: Label, shape: string, frame: string): Role {
  const drawn = guessByShape(shape);
  const byTitle = guessByTitle(title);
  // Redis may serve as a queue: `Redis (Celery broker)`.
  const isQueue = byTitle === 'cache' && details.some((text) => listRoles(text)[0] === 'queue');
  const named = isQueue ? 'queue' : byTitle;
  const alone = details.map(listRoles).find((roles) => roles.length === 1 && roles[0] && !PEOPLE.includes(roles[0]));
  // The members of "Kafka" are topics, and those of "Clients" are clients; "API gateway" may hold anything.
  const [around] = listRoles(frame);
  const inherited = guessByTitle(frame) === 'tool' ? 'tool' : PEOPLE.includes(around) ? 'app' : undefined;
  const fallback = [...PRODUCTS, ...OPEN].includes(around) ? around : inherited;
  // A cylinder "Users" is a table.
  const role =
    (drawn === 'store' && PEOPLE.includes(named) ? drawn : named) ?? drawn ?? alone?.[0] ?? fallback ?? 'service';
  if (!OPEN.includes(role)) return role;
  const mentioned = [title, ...details, shape, frame].flatMap((text) => listRoles(text).toReversed());
  const isProduct = (each: Role | undefined): boolean =>
    PRODUCTS.includes(each) && (role === 'store' || (each !== 'cache' && each !== 'database'));
  return mentioned.find(isProduct) ?? role;
}
