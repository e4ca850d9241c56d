// Sends an incident's postmortem as a file to the user who asked for it in the incident's channel.
//
// An export is not stored. If a call fails, the user is told. If the peer stops, the user must
// ask again.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "slack/domain/incident/grammar/command.h"
#include "slack/workspace/chat/notify/shared.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::chat {

struct ExportRequest {
  ChannelId id;
  std::string installation;
  std::string user;
  ExportFormat format = ExportFormat::kMarkdown;
  std::function<void(const std::string& markup)> tell;
};

class Exporter {
 public:
  static constexpr std::size_t kRunningMax = 8;
  static constexpr std::size_t kNamesMax = 100;  // Further users appear by id.

  explicit Exporter(FeatureContext& context) : context_(context) {}

  // Returns false if too many exports are running.
  [[nodiscard]] bool start(ExportRequest request);

 private:
  struct Job {
    ExportRequest request;
    std::string workspace_url{};
    std::string channel{};
    std::set<std::string> unnamed{};
    std::map<std::string, std::string, std::less<>> names{};
  };
  using JobPtr = std::shared_ptr<Job>;
  using OnAnswer = std::function<void(const nlohmann::json&)>;

  // Returns the file's content, and adds the ids whose names it lacks to Job::unnamed.
  [[nodiscard]] crdt::Result<std::string> render(Job& job);
  void find_next_name(const JobPtr& job);
  void upload(const JobPtr& job, const std::string& conversation);
  // Ends the job if the call fails.
  void call(const JobPtr& job, const CallTarget& target, std::string arguments, OnAnswer on_answer);
  void fail(const Job& job, const std::string& reason);

  FeatureContext& context_;
  std::size_t running_ = 0;
};

}  // namespace slack::chat
