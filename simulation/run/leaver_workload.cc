#include "simulation/run/leaver_workload.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

constexpr std::size_t kLeavers = 8;
constexpr Duration kLeaverAnswerWait = 5s;
constexpr const char* kEditedName = "Edited";

bool ends_lifetime(const nlohmann::json& removal) {
  return removal.is_null() || removal.contains("deactivated");
}

}  // namespace

void LeaverWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.alerts == 0) return;
  const nlohmann::json removals = nlohmann::json::parse(
      R"([null, {"deactivated": "1970-01-02T00:00:00Z"}, {"operator": null}, {"managers": []}])");
  for (std::size_t i = 0; i < kLeavers; ++i) {
    const std::string handle = "leaver" + std::to_string(i);
    const nlohmann::json& removal = removals[i % removals.size()];
    const char* section = removal.contains("managers") ? "teams/" : "people/";
    people_.push_back({handle, crdt::concat("/config/incident/", section, handle), removal});
  }
  for (Person& person : people_) {
    context_.scheduler.at(random_.between(0us, options.length / 8),
                          [this, &person] { add(person, any_peer()); });
    const Time at = random_.between(options.length / 4, options.length * 7 / 8);
    context_.scheduler.at(
        at, [this, &person] { change(person.route, person.removal, person.is_removed); });
    const Duration apart = random_.chance(1, 2) ? Duration(1ms) : options.length / 16;
    context_.scheduler.at(random_.between(at - apart, at + apart), [this, &person] {
      change(person.route, {{"name", kEditedName}}, person.is_edited);
    });
  }
}

NodeIndex LeaverWorkload::any_peer() {
  return context_.cluster.placement().route(random_.below(context_.plan.options.nodes));
}

void LeaverWorkload::add(Person& person, NodeIndex peer) {
  nlohmann::json file;
  file["people"][person.handle]["operator"] = true;
  if (person.removal.contains("managers"))
    file["teams"][person.handle]["managers"].push_back(person.handle);
  const auto on_session = [this, &person, peer](const std::string& cookie) {
    person.cookie = cookie;
    context_.scheduler.after(2s, [this, &person, peer] {
      invite(person, peer, [&person](const std::string& link) { person.invitation = link; });
    });
  };
  context_.admin.ask(peer, {"POST", "/apply", file}, [=, this, &person](const auto&) {
    invite(person, peer, [=, this](const std::string& link) { sign_in(link, peer, on_session); });
  });
}

void LeaverWorkload::invite(const Person& person, NodeIndex peer, const OnText& then) {
  context_.admin.ask(peer,
                     {"POST", "/api/v1/people/" + person.handle + "/invitation", {{"link", true}}},
                     [then](const AdminClient::Response& answer) {
                       const std::string url = slack::string_at(answer.body, "url");
                       if (!url.empty()) then(url.substr(url.find("/paging/")));
                     });
}

void LeaverWorkload::sign_in(const std::string& invitation, NodeIndex peer, const OnText& then) {
  context_.admin.ask(
      peer, {"POST", invitation, {}}, [=, this](const AdminClient::Response& answer) {
        const std::string url = answer.location.substr(0, answer.location.find('?'));
        context_.admin.ask(peer,
                           {"POST", "/api/v1/session", {{"link", url.substr(url.rfind('/') + 1)}}},
                           [then](const AdminClient::Response& session) {
                             if (session.status == 200) then(session.cookie);
                           });
      });
}

void LeaverWorkload::change(const std::string& route, const nlohmann::json& patch,
                            bool& is_confirmed) {
  const NodeIndex peer = any_peer();
  context_.admin.ask(
      peer, {"GET", route, {}}, [=, this, &is_confirmed](const AdminClient::Response& read) {
        if (read.status != 200) return;
        AdminClient::Question question{
            patch.is_null() ? "DELETE" : "PUT",
            route + "?if_version=" + slack::string_at(read.body, "version"),
            {}};
        if (!patch.is_null()) (question.body["value"] = read.body.at("value")).merge_patch(patch);
        context_.admin.ask(peer, question, [&is_confirmed](const AdminClient::Response& answer) {
          is_confirmed = answer.status == 200;
        });
      });
}

void LeaverWorkload::expect(bool holds, Check check, const std::string& detail) {
  context_.coverage.ran(check);
  if (!holds) context_.verdict.fail({check, detail, context_.scheduler.now()});
}

void LeaverWorkload::check_entry(const Person& person, NodeIndex peer) {
  context_.admin.ask(
      peer, {"GET", person.route, {}}, [this, &person](const AdminClient::Response& answer) {
        const nlohmann::json& value = slack::child(answer.body, "value");
        const std::string detail = person.route + " is " + value.dump();
        nlohmann::json removed = value;
        removed.merge_patch(person.removal);
        if (person.is_removed) expect(removed == value, Check::kRemovalWins, detail);
        if (person.is_edited && !person.removal.is_null())
          expect(slack::string_at(value, "name") == kEditedName, Check::kOtherEditSurvives, detail);
      });
}

void LeaverWorkload::check_credentials(const Person& person, NodeIndex peer) {
  constexpr Check kCheck = Check::kCredentialEndsWithPerson;
  if (person.cookie.empty()) return context_.coverage.excused(kCheck);
  context_.admin.ask(peer, {.method = "GET", .target = "/api/v1/session", .cookie = person.cookie},
                     [this, &person](const AdminClient::Response& answer) {
                       expect(answer.status == 401, kCheck, "the session of " + person.handle);
                     });
  if (person.invitation.empty()) return;
  sign_in(person.invitation, peer, [this, &person](const std::string&) {
    expect(false, kCheck, "the invitation of " + person.handle);
  });
}

void LeaverWorkload::audit(const HealedCluster& healed) {
  if (people_.empty()) return;
  for (const NodeIndex peer : healed.peers) {
    for (const Person& person : people_) check_entry(person, peer);
  }
  healed.pass(kLeaverAnswerWait);
  for (const Person& person : people_) {
    if (!person.is_removed || !ends_lifetime(person.removal)) continue;
    const NodeIndex peer = healed.peers[random_.below(healed.peers.size())];
    context_.admin.ask(peer, {"PUT", person.route, {{"value", {{"operator", true}}}}},
                       [this, &person, peer](const auto&) { check_credentials(person, peer); });
  }
  healed.pass(kLeaverAnswerWait);
}

}  // namespace simulation
