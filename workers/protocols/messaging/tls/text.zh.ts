import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** 对 TLS 的说明。 */
export const texts = {
  'tls.message.Alert': 'TLS 告警',
  'tls.message.Record': '加密数据',
  'tls.hello.sentence': '<n>{node}</n> 向 <n>{peer}</n> 发起 TLS 握手，完成后才发送应用数据。',
  'tls.hello.why': '<v>ClientHello</v> 用于密钥交换的公钥和支持的选项，明文传输',
  'tls.answer.sentence': '<n>{node}</n> 回复用于密钥交换的公钥，并附上已加密的证书。',
  'tls.answer.why': '<v>ServerHello</v> 此时双方都能推导出密钥，第三方不能',
  'tls.open.sentence': '<n>{node}</n> 信任 <n>{peer}</n> 的证书，此后应用数据加密传输。',
  'tls.open.why': '<v>途中</v>仍能看到大小、时间和地址',
  'tls.untrusted.sentence': '<n>{node}</n> 不信任 <n>{peer}</n> 的证书，中止握手。',
  'tls.untrusted.why': '<v>警报</v> unknown_ca：证书不是由受信任的 CA 签发的',
  'tls.untrusted.why_silent': '<v>FIN</v> 不发警报：服务器无从得知原因',
  'tls.client.sentence': '<n>{node}</n> 验证并接受了 <n>{peer}</n> 的客户端证书。',
  'tls.client.why': '<v>CertificateVerify</v> 对握手内容的签名证明私钥确实属于对方',
  'tls.no-certificate.sentence': '<n>{node}</n> 要求客户端证书，但 <n>{peer}</n> 没有提供，于是会话结束。',
  'tls.no-certificate.why': '<v>警报</v> certificate_required：服务器只接受通过认证的客户端',
  'tls.bad-record.sentence': '<n>{node}</n> 发现来自 <n>{peer}</n> 的一条记录被改动过，于是结束会话。',
  'tls.bad-record.why': '<v>警报</v> bad_record_mac：认证标签与内容不符',
  'tls.alert.sentence': '<n>{peer}</n> 结束了与 <n>{node}</n> 的 TLS 会话：{alert}。',
  'tls.alert.why': '<v>尚未发送的数据</v>随会话一起丢弃',

  'tls.panel.sessions': 'TLS 会话',
  'tls.field.open': '已建立的会话',
  'tls.field.records': '已发送的记录',
  'tls.field.refused': '被拒绝的记录',

  'setting.tls.encrypted': '加密（TLS 1.3）',
  'setting.tls.untrusted': '证书不可信的服务器',
  'setting.tls.alerts': '客户端拒绝时发送警报',
  'setting.tls.clientCertificate': '客户端证书',
  'setting.tls.clientCertificate.not-requested': '不要求',
  'setting.tls.clientCertificate.trusted': '可信',
  'setting.tls.clientCertificate.untrusted': '不可信',
  'setting.tls.clientCertificate.missing': '要求出示，但没有',
  'tls.node.host': '主机',
} as const satisfies Translation<typeof english>;
