import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

const takenOut = (form: string) =>
  ({ kind: 'notes', note: 'consul.catalogue', slots: { member: 'web2', form } }) as const;

/** The two ways in which a service leaves Consul's registry: its own health check, and the gossip of the others. */
export const whoIsListed: CourseLesson = {
  id: 'who-is-listed',
  scenario: 'coordination-service-gone',
  title: { en: 'Consul: who notices a dead service?', zh: 'Consul：谁来发现失效的服务？' },
  steps: [
    {
      when: { time: 2500 * MILLISECOND },
      view: { kind: 'queues', alone: true },
      says: {
        en: 'Consul keeps a registry of healthy services, and the three web servers have just entered it.',
        zh: 'Consul 的注册中心登记着健康的服务，三台 web 服务器刚刚注册完。',
      },
    },
    {
      when: { note: 'consul.found' },
      says: {
        en: 'The service on web1 fails, but the registry does not know, and hands it out to app.',
        zh: 'web1 上的服务出了故障，注册中心尚未察觉，仍把它的地址返回给应用。',
      },
    },
    {
      when: { note: 'consul.found', facts: [{ kind: 'notes', note: 'consul.catalogue', from: 1 }] },
      says: {
        en: 'The next health check on web1’s own machine fails, and takes it out.',
        zh: 'web1 本机的下一次健康检查没有通过，它就被摘除了。',
      },
    },
    {
      when: { time: 12_100 * MILLISECOND },
      says: {
        en: 'Now the whole machine web2 loses power: what takes it out of the registry?',
        zh: '现在 web2 整台机器断电了：谁会把它从注册中心摘除？',
      },
      question: {
        choices: [
          { says: { en: 'Its health check', zh: '它的健康检查' }, facts: [{ ...takenOut('critical'), from: 1 }] },
          { says: { en: 'The other machines', zh: '其他机器' }, facts: [{ ...takenOut('dead'), from: 1 }] },
          { says: { en: 'Nothing', zh: '谁也不会' }, facts: [{ kind: 'notes', note: 'consul.catalogue', to: 0 }] },
        ],
        reveal: { note: 'consul.found' },
        explains: {
          en: 'Its check died with it, but the others probe each other, and spread its silence by gossip.',
          zh: '健康检查随机器一起停了；其他机器互相探测，用 gossip 传开它失联的消息。',
        },
      },
    },
    {
      says: {
        en: 'With one crash, leave the registry without a healthy service.',
        zh: '让一个节点崩溃，使注册中心里一个健康的服务也不剩。',
      },
      do: [{ kind: 'crash', node: 'web3' }],
      task: {
        goal: [{ kind: 'notes', note: 'consul.catalogue', slots: { nodes: [] }, from: 1 }],
        deadline: 32 * SECOND,
        missed: [
          {
            en: 'The registry still lists web3. It survives the crash of one of its own three servers.',
            zh: 'web3 仍在注册中心里。注册中心有三台服务器，崩溃一台不受影响。',
          },
        ],
        allow: [{ kind: 'action', action: 'crash', max: 1 }],
      },
    },
    {
      when: { at: { time: 4300 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'In short: a dead service stays listed until it is noticed, like web1 here, just after its failure.',
        zh: '小结：故障被发现之前，失效的服务仍留在注册中心里，web1 此刻就是这样。',
      },
    },
  ],
};
