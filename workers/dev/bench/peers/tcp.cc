// The model of ns-3.ts: one TCP connection over a link of 1 Gbit/s and 25 ms that loses data segments at random.
#include <cstdlib>
#include <iostream>

#include "ns3/bulk-send-helper.h"
#include "ns3/core-module.h"
#include "ns3/error-model.h"
#include "ns3/internet-module.h"
#include "ns3/packet-sink-helper.h"
#include "ns3/point-to-point-module.h"

using namespace ns3;

static uint64_t received = 0;
static double seconds = 0;

static void count(Ptr<const Packet> packet, const Address &) {
  received += packet->GetSize();
  seconds = Simulator::Now().GetSeconds();
}

int main(int, char **argv) {
  const uint64_t bytes = std::atoll(argv[1]);
  const double loss = std::atof(argv[2]);
  Config::SetDefault("ns3::TcpL4Protocol::SocketType", StringValue("ns3::TcpLinuxReno"));
  Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(1448));
  Config::SetDefault("ns3::TcpSocket::DelAckTimeout", StringValue("40ms"));
  Config::SetDefault("ns3::TcpSocketBase::MinRto", StringValue("200ms"));
  Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(1 << 20));
  Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(1 << 20));

  NodeContainer nodes(2);
  PointToPointHelper link;
  link.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
  link.SetChannelAttribute("Delay", StringValue("25ms"));
  NetDeviceContainer devices = link.Install(nodes);
  Ptr<RateErrorModel> errors = CreateObject<RateErrorModel>();
  errors->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
  errors->SetRate(loss);
  devices.Get(1)->SetAttribute("ReceiveErrorModel", PointerValue(errors));

  InternetStackHelper().Install(nodes);
  Ipv4InterfaceContainer interfaces = Ipv4AddressHelper("10.0.0.0", "255.255.255.0").Assign(devices);
  const InetSocketAddress server(interfaces.GetAddress(1), 5000);
  BulkSendHelper sender("ns3::TcpSocketFactory", server);
  sender.SetAttribute("MaxBytes", UintegerValue(bytes));
  sender.SetAttribute("SendSize", UintegerValue(1448));
  sender.Install(nodes.Get(0));
  ApplicationContainer sink = PacketSinkHelper("ns3::TcpSocketFactory", server).Install(nodes.Get(1));
  sink.Get(0)->TraceConnectWithoutContext("Rx", MakeCallback(&count));

  Simulator::Run();
  std::cout << "{\"seconds\":" << seconds << "}" << std::endl;
  return received == bytes ? 0 : 1;
}
