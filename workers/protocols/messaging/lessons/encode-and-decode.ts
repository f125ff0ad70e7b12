import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** One record in three formats. */
export const encodeAndDecode: CourseLesson = {
  id: 'encode-and-decode',
  scenario: 'message-record',
  title: { en: 'Messages: encode, send, decode', zh: '消息：编码、发送、解码' },
  steps: [
    {
      when: { at: { time: MILLISECOND, done: 0, order: 0 } },
      view: { kind: 'bytes', id: 'sent', alone: true },
      says: {
        en: 'Messages carry data such as this record, but a link carries only bytes.',
        zh: '消息里装的是这样一条记录，但链路上只能传输字节。',
      },
    },
    {
      when: { note: 'patterns.send', after: 10 * MILLISECOND },
      says: {
        en: 'The sender encodes the record: JSON writes one byte for each character.',
        zh: '发送方先把记录编码：JSON 的每个字符占一个字节。',
      },
    },
    {
      when: { note: 'patterns.handle' },
      says: {
        en: 'The receiver decodes the bytes, and has the same record.',
        zh: '接收方把字节解码，得到同样的记录。',
      },
    },
    {
      when: { note: 'patterns.send', after: 10 * MILLISECOND },
      says: {
        en: 'CBOR needs no quotation marks, and writes numbers in binary.',
        zh: 'CBOR 不用引号，数字也写成二进制。',
      },
    },
    {
      when: { note: 'patterns.handle' },
      says: {
        en: 'Protobuf writes the same record: how many bytes will it need?',
        zh: '用 Protobuf 编码同一条记录，要多少字节？',
      },
      question: {
        choices: [
          { says: { en: 'Fewer than 10', zh: '不到 10 个' }, facts: [{ kind: 'metric', name: 'recordBytes', to: 9 }] },
          {
            says: { en: '10 to 15', zh: '10 到 15 个' },
            facts: [{ kind: 'metric', name: 'recordBytes', from: 10, to: 15 }],
          },
          {
            says: { en: 'More than 15', zh: '超过 15 个' },
            facts: [{ kind: 'metric', name: 'recordBytes', from: 16 }],
          },
        ],
        reveal: { note: 'patterns.send', after: 10 * MILLISECOND },
        explains: {
          en: 'One byte stands for each name, so both sides need the same schema.',
          zh: '字段名换成了一个字节的编号，所以双方必须事先约定消息结构。',
        },
      },
    },
    {
      when: { note: 'patterns.handle' },
      says: {
        en: 'Change the values: which formats grow with them?',
        zh: '改一改数值：哪些格式会跟着变长？',
      },
    },
  ],
};
