// Receives the pages that real peers send to the webhook provider, on loopback. Thread-safe.
#pragma once

#include <mutex>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <vector>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/poll_until.h"
#include "node/net/http_client.h"
#include "tests/support/loopback_server.h"

namespace tests {

class WebhookPhone {
 public:
  [[nodiscard]] std::string url() const {
    return "http://" + node::cli::loopback_address(server_.port());
  }

  // Returns the `data` of each page to `person` about an alert with that title. The key "path" is
  // added, with the path of the request.
  [[nodiscard]] std::vector<nlohmann::json> pages(const std::string& person,
                                                  const std::string& title) const {
    const std::scoped_lock lock(mutex_);
    std::vector<nlohmann::json> found;
    for (const nlohmann::json& page : pages_) {
      for (const nlohmann::json& alert : page.at("alerts")) {
        if (page.at("person") == person && alert.at("title") == title) found.push_back(page);
      }
    }
    return found;
  }

  // Waits for the first such page. Throws if none comes.
  nlohmann::json await(const std::string& person, const std::string& title) const {
    if (!node::cli::poll_until([&] { return !pages(person, title).empty(); }))
      throw std::runtime_error(person + " was not paged about " + title);
    return pages(person, title).front();
  }

  // The request that the page's Acknowledge button sends.
  [[nodiscard]] static node::HttpCall acknowledgement_of(const nlohmann::json& page) {
    const std::string link = page.at("acknowledge_url");
    return {"POST", link.substr(link.find("/paging/"))};
  }

 private:
  void receive(int socket) {
    constexpr std::string_view kEnd = R"("type":"page"})";
    const std::string request = read_until(socket, kEnd);
    if (!request.ends_with(kEnd)) return;  // The sender has been killed.
    nlohmann::json page = nlohmann::json::parse(request.substr(request.find("\r\n\r\n")))["data"];
    const std::size_t path = request.find('/');
    page["path"] = request.substr(path, request.find(' ', path) - path);
    write_all(socket, "HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");
    const std::scoped_lock lock(mutex_);
    pages_.push_back(std::move(page));
  }

  mutable std::mutex mutex_;
  std::vector<nlohmann::json> pages_;
  LoopbackServer server_{[this](int socket, int) { receive(socket); }};
};

}  // namespace tests
