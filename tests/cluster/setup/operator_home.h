// An operator's shell for the tests of `muster setup`: a temporary HOME, and MUSTER_CONFIG in it.
#pragma once

#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "node/demo/harness/loopback_port.h"
#include "node/os/text_file.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"
#include "tests/support/process.h"

namespace tests {

class OperatorHome {
 public:
  using Words = std::vector<std::string>;

  [[nodiscard]] std::string path(const std::string& name) const { return home_.path() / name; }
  [[nodiscard]] bool has(const std::string& name) const {
    return std::filesystem::exists(path(name));
  }
  [[nodiscard]] std::string text(const std::string& name) const {
    return node::read_text_file(path(name)).value().text;
  }
  [[nodiscard]] nlohmann::json slack_section(const std::string& peer = "a") const {
    return nlohmann::json::parse(text(peer + "/config.json")).at("slack");
  }
  // Returns the file's path.
  std::string write(const std::string& name, const std::string& content) {
    std::ofstream(path(name)) << content;
    return path(name);
  }
  void set_variable(const std::string& name, const std::string& value) {
    variables_.push_back(name + "=" + value);
  }

  // Adds listen options with free loopback ports, which stay the same for each peer.
  [[nodiscard]] Words on_free_ports(Words words, const std::string& peer = "a") {
    auto& ports = ports_[peer];
    if (ports.empty()) ports = node::cli::free_loopback_ports(3).value();
    auto port = ports.begin();
    for (const char* option : {"--listen", "--slack-listen", "--admin-listen"}) {
      words.insert(words.end(), {option, node::cli::loopback_address(*port++)});
    }
    return words;
  }

  [[nodiscard]] std::unique_ptr<Process> start(const Words& words,
                                               Process::Input input = Process::Input::kPipe) {
    Words command{"/usr/bin/env", "-u", "MUSTER_OPERATOR_KEY", "HOME=" + home_.path().string(),
                  "MUSTER_CONFIG=" + path("a/config.json")};
    command.insert(command.end(), variables_.begin(), variables_.end());
    command.push_back(muster_binary());
    command.insert(command.end(), words.begin(), words.end());
    return std::make_unique<Process>(command, input);
  }

  node::cli::CommandResult run(const Words& words, const std::string& input = "") {
    const auto process = start(words);
    if (!input.empty()) process->type(input);
    process->end_input();
    const int code = process->finish();
    return {code, process->output()};
  }

 private:
  TemporaryFolder home_;
  Words variables_;
  std::map<std::string, std::vector<std::uint16_t>> ports_;
};

// Types `answer` and Enter once `question` has appeared.
[[nodiscard]] inline bool answer_prompt(Process& process, const std::string& question,
                                        const std::string& answer) {
  if (!process.read_until(question)) return false;
  process.type(answer + "\n");
  return true;
}

}  // namespace tests
