// A team with a status page, and its customers.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/node/replica/api/client.h"

namespace tests::status {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

inline constexpr const char* kIncidents = "/status/incidents";

class Publishers : public api::ApiTeam {
 public:
  // Declares a page with the components "api" and "web". `more` is merged into the section.
  explicit Publishers(const json& more = json::object()) { declare_page(more); }

  void declare_page(const json& more) {
    json page{{"title", "Acme Status"},
              {"url", "https://status.test/"},
              {"components", {{"api", {{"name", "API"}}}, {"web", "Website"}}}};
    page.merge_patch(more);
    write("POST", "//apply?wait=all", {{"status_page", page}});
  }

  // Publishes an outage of the API, and returns the incident's path in the API.
  std::string publish(const json& more = json::object(), const api::Via& via = {}) {
    json body{{"title", "Errors"},
              {"status", "investigating"},
              {"body", "We are looking."},
              {"components", {{"api", "major_outage"}}}};
    body.merge_patch(more);
    const json answer = write("POST", kIncidents, body, via);
    return std::string(kIncidents) + '/' + answer.at("incident").at("id").get<std::string>();
  }

  json update(const std::string& incident, const json& body, const api::Via& via = {}) {
    return write("POST", incident + "/updates", body, via)["incident"];
  }

  node::HttpReply visit(const std::string& target, std::size_t peer = 0) {
    return cluster.ask(peer, ReplicaCluster::get(target, node::Listener::kStatus));
  }

  json statuspage(const std::string& name, std::size_t peer = 0) {
    return json::parse(visit("/api/v2/" + name + ".json", peer).body);
  }

  // Every public file, by path.
  std::map<std::string, std::string> files(std::size_t peer = 0) {
    std::map<std::string, std::string> all;
    const json page = read("/status/files", {.peer = peer});
    for (const json& file : page.at("files")) all[file.at("path")] = file.at("content");
    return all;
  }

  // The paths of the public files that contain `text`.
  std::vector<std::string> files_with(const std::string& text, std::size_t peer = 0) {
    std::vector<std::string> paths;
    for (const auto& [path, content] : files(peer)) {
      if (content.contains(text)) paths.push_back(path);
    }
    return paths;
  }
};

// The address of an incident's public page, from its path in the API.
inline std::string page_of(const std::string& incident) {
  return "/incidents" + incident.substr(incident.rfind('/')) + ".html";
}

}  // namespace tests::status
