/** 对 TLS 的说明。 */
export const texts = {
  'tls.hello.sentence': '<n>{node}</n> 向 <n>{peer}</n> 发起 TLS 握手，完成后才发送应用数据。',
  'tls.hello.why': '<v>ClientHello</v> 用于密钥交换的公钥和支持的选项，明文传输',
  'tls.answer.sentence': '<n>{node}</n> 回复用于密钥交换的公钥，并附上已加密的证书。',
  'tls.answer.why': '<v>ServerHello</v> 从这里起，双方都能算出密钥，别人不能',
  'tls.open.sentence': '<n>{node}</n> 信任 <n>{peer}</n> 的证书，此后的内容只有双方能读懂。',
  'tls.open.why': '<v>途中</v>仍能看到大小、时间和地址',
  'tls.untrusted.sentence': '<n>{node}</n> 不信任 <n>{peer}</n> 的证书，不再发送任何数据。',
  'tls.untrusted.why': '<v>警报</v> unknown_ca：它信任的机构都没有签署这张证书',
  'tls.client.sentence': '<n>{node}</n> 要求 <n>{peer}</n> 出示证书，并信任这张证书。',
  'tls.client.why': '<v>CertificateVerify</v> 对握手内容的签名证明私钥确实属于对方',
  'tls.no-certificate.sentence': '<n>{node}</n> 要求 <n>{peer}</n> 出示证书，对方没有，于是结束会话。',
  'tls.no-certificate.why': '<v>警报</v> certificate_required：服务器只接受通过认证的客户端',
  'tls.bad-record.sentence': '<n>{node}</n> 发现来自 <n>{peer}</n> 的一条记录被改动过，于是结束会话。',
  'tls.bad-record.why': '<v>警报</v> bad_record_mac：标签与内容不符',
  'tls.alert.sentence': '<n>{peer}</n> 结束了与 <n>{node}</n> 的 TLS 会话：{alert}。',
  'tls.alert.why': '<v>等待中</v>本来要在这个会话里发送的内容随之丢失',

  'tls.panel.sessions': 'TLS 会话',
  'tls.field.open': '已建立的会话',
  'tls.field.records': '已发送的记录',
  'tls.field.refused': '被拒绝的记录',

  'setting.tls.encrypted': '加密（TLS 1.3）',
  'setting.tls.untrusted': '证书不可信的服务器',
  'setting.tls.clientCertificate': '客户端证书',
  'tls.node.host': '主机',
} as const;
