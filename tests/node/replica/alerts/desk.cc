#include "tests/node/replica/alerts/desk.h"

#include "node/state/records.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"

namespace tests::alerts {
namespace {

namespace model = slack::incident;

std::vector<std::string> timeline_in(crdt::Repository& repository, const model::ChannelId& id,
                                     const crdt::Document& document) {
  std::vector<model::ChannelId> parts = model::sources_of(document);
  parts.push_back(id);
  std::vector<crdt::Bytes> records;
  for (const model::ChannelId& part : parts) {
    EXPECT_TRUE(repository.scan_records(slack::timeline_prefix(part.incident_key()),
                                        [&](crdt::BytesView, crdt::BytesView value) {
                                          records.emplace_back(value);
                                          return true;
                                        }));
  }
  std::vector<std::string> lines;
  for (const model::Moment& moment :
       model::moments_of({document, read_incident(document, id), model::to_history(records)},
                         {model::Settings::standard()})) {
    lines.push_back(moment.text);
  }
  return lines;
}

}  // namespace

std::ptrdiff_t SeenIncident::mentions(const std::string& text) const {
  return std::ranges::count_if(timeline,
                               [&](const std::string& line) { return line.contains(text); });
}

json Desk::alert(const std::string& instance, json labels) const {
  labels.emplace("alertname", "HighErrorRate");
  labels.emplace("instance", instance);
  return {{"status", "firing"}, {"labels", labels}, {"startsAt", slack::timestamp_text(now())}};
}

json Desk::ended(json alert) const {
  alert["status"] = "resolved";
  alert["endsAt"] = slack::timestamp_text(now());
  return alert;
}

node::HttpReply Desk::post_alerts(const std::string& body, std::size_t peer,
                                  const std::string& source) {
  return cluster.ask(peer, {.listener = node::Listener::kAdmin,
                            .method = "POST",
                            .target = "/api/v1/alerts/" + source,
                            .authorization = kOperator,
                            .body = body});
}

std::string Desk::deliver(const std::vector<json>& alerts, std::size_t peer,
                          const std::string& group) {
  const json body{{"groupKey", group}, {"groupLabels", {{"service", group}}}, {"alerts", alerts}};
  const node::HttpReply reply = post_alerts(body.dump(), peer);
  EXPECT_EQ(reply.status, 200) << reply.body;
  cluster.pass(1s);  // Changes have timestamps in whole seconds.
  return json::parse(reply.body).value("action", "");
}

std::vector<SeenIncident> Desk::incidents(std::size_t peer) {
  node::MemoryStore store = cluster.placed(peer);
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  EXPECT_TRUE(repository.open());
  std::multimap<crdt::WallTime, SeenIncident> found;
  for (const std::string& key :
       repository.document_keys(slack::documents::kIncident.prefix, {}, SIZE_MAX)) {
    const model::ChannelId id = model::ChannelId::from_key(key).value();
    const crdt::Document document = repository.copy_of(key).value();
    const model::Incident incident = read_incident(document, id);
    if (!incident.declared || incident.merged_into) continue;
    found.emplace(
        incident.declared_at,
        SeenIncident{id.name(), std::string(incident.title.value()),
                     std::string(incident.severity.value()), std::string(incident.lead.value()),
                     incident.channel ? incident.channel->channel : "", incident.resolved(),
                     model::find_conflicts(document).size(),
                     timeline_in(repository, id, document)});
  }
  store.abort();
  std::vector<SeenIncident> ordered;
  for (auto& [time, incident] : found) ordered.push_back(std::move(incident));
  return ordered;
}

SeenIncident Desk::only(std::size_t peer) {
  const std::vector<SeenIncident> all = incidents(peer);
  EXPECT_EQ(all.size(), 1U);
  return all.empty() ? SeenIncident{} : all.front();
}

void Desk::command(const std::string& text, std::size_t peer) {
  ASSERT_THAT(incidents(peer), Not(IsEmpty()));
  for (int i = 0; i < 10 && incidents(peer).back().channel.empty(); ++i) run(2s);
  const std::string channel = incidents(peer).back().channel;
  ASSERT_NE(channel, "");
  const std::string reply = ir(text, "U1", peer, channel);
  if (reply.contains("Resolve anyway"))
    act(slack.client().press(now(), "U1", reply, "Resolve anyway", channel), peer);
  cluster.pass(2s);
}

std::vector<std::string> Desk::attentions(std::size_t peer) {
  std::vector<std::string> found;
  const json listed = read("/alerts?state=firing", {.peer = peer});
  for (const json& alert : listed.at("alerts"))
    found.push_back(alert.at("attention").is_null() ? "" : alert.at("attention"));
  return found;
}

void Desk::rejoin() {
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  run(25s);  // Peers other than the owner repair after 10 s, and one repair can lead to another.
}

}  // namespace tests::alerts
