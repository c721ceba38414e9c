package requestlog

import (
	"math"
	"regexp"
	"strconv"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// apis describes the APIs that a consumer group uses, by API key.
//
// The field names are those of Kafka's message definitions, which Kafka's request log prints. A
// name can have three suffixes. "?" means that the field can be null. A range such as ":2-4" or
// ":3-" gives the versions that have the field, if not all do. Square brackets enclose nested
// fields. The order is that of the fields in kmsg's structs.
var apis = map[int16]api{
	kmsg.OffsetCommit.Int16(): {
		name: "OFFSET_COMMIT",
		request: parseFields(`
			groupId generationIdOrMemberEpoch:1- memberId:1- groupInstanceId?:7-
			retentionTimeMs:2-4
			topics[name:0-9 topicId:10-
				partitions[partitionIndex committedOffset commitTimestamp:1-1
					committedLeaderEpoch:6- committedMetadata?]]`),
		response: parseFields(`throttleTimeMs:3- topics[name:0-9 topicId:10- partitions[partitionIndex errorCode]]`),
	},
	kmsg.OffsetFetch.Int16(): {
		name: "OFFSET_FETCH",
		request: parseFields(`
			groupId:0-7
			topics?:0-7[name partitionIndexes]
			groups:8-[groupId memberId?:9- memberEpoch:9-
				topics?[name:8-9 topicId:10- partitionIndexes]]
			requireStable:7-`),
		response: parseFields(`
			throttleTimeMs:3-
			topics:0-7[name
				partitions[partitionIndex committedOffset committedLeaderEpoch:5-7 metadata?
					errorCode]]
			errorCode:2-7
			groups:8-[groupId
				topics[name:8-9 topicId:10-
					partitions[partitionIndex committedOffset committedLeaderEpoch metadata?
						errorCode]]
				errorCode]`),
	},
	kmsg.FindCoordinator.Int16(): {
		name:    "FIND_COORDINATOR",
		request: parseFields(`key:0-3 keyType:1- coordinatorKeys:4-`),
		response: parseFields(`
			throttleTimeMs:1- errorCode:0-3 errorMessage?:1-3 nodeId:0-3 host:0-3 port:0-3
			coordinators:4-[key nodeId host port errorCode errorMessage?]`),
	},
	kmsg.JoinGroup.Int16(): {
		name: "JOIN_GROUP",
		request: parseFields(`
			groupId sessionTimeoutMs rebalanceTimeoutMs:1- memberId groupInstanceId?:5-
			protocolType
			protocols[name metadata]
			reason?:8-`),
		response: parseFields(`
			throttleTimeMs:2- errorCode generationId protocolType?:7- protocolName? leader
			skipAssignment:9- memberId
			members[memberId groupInstanceId?:5- metadata]`),
	},
	kmsg.Heartbeat.Int16(): {
		name:     "HEARTBEAT",
		request:  parseFields(`groupId generationId memberId groupInstanceId?:3-`),
		response: parseFields(`throttleTimeMs:1- errorCode`),
	},
	kmsg.LeaveGroup.Int16(): {
		name:     "LEAVE_GROUP",
		request:  parseFields(`groupId memberId:0-2 members:3-[memberId groupInstanceId? reason?:5-]`),
		response: parseFields(`throttleTimeMs:1- errorCode members:3-[memberId groupInstanceId? errorCode]`),
	},
	kmsg.SyncGroup.Int16(): {
		name: "SYNC_GROUP",
		request: parseFields(`
			groupId generationId memberId groupInstanceId?:3- protocolType?:5- protocolName?:5-
			assignments[memberId assignment]`),
		response: parseFields(`throttleTimeMs:1- errorCode protocolType?:5- protocolName?:5- assignment`),
	},
	kmsg.ConsumerGroupHeartbeat.Int16(): {
		name: "CONSUMER_GROUP_HEARTBEAT",
		request: parseFields(`
			groupId memberId memberEpoch instanceId? rackId? rebalanceTimeoutMs
			subscribedTopicNames? subscribedTopicRegex?:1- serverAssignor?
			topicPartitions?[topicId partitions]`),
		response: parseFields(`
			throttleTimeMs errorCode errorMessage? memberId? memberEpoch heartbeatIntervalMs
			assignment?[topicPartitions[topicId partitions]]`),
	},
}

type api struct {
	name              string
	request, response []field
}

// field is a field of a message. It exists in the versions from first to last.
type field struct {
	name        string
	nullable    bool
	first, last int16
	fields      []field
}

// fieldPattern matches one token of the notation in apis. A token is either a field name with its
// optional "?", version range and opening bracket, or a closing bracket.
var fieldPattern = regexp.MustCompile(`(\w+)(\?)?(?::(\d+)-(\d*))?(\[)?|\]`)

// These constants number the capture groups of fieldPattern.
const (
	nameGroup = iota + 1
	nullableGroup
	firstGroup
	lastGroup
	bracketGroup
)

func parseFields(text string) []field {
	fields, _ := parseList(fieldPattern.FindAllStringSubmatch(text, -1))
	return fields
}

// parseList parses tokens (matches of fieldPattern) up to the bracket that closes the current list.
// It returns the list's fields and the remaining tokens.
func parseList(matches [][]string) (fields []field, rest [][]string) {
	for len(matches) > 0 {
		m := matches[0]
		matches = matches[1:]
		if m[0] == "]" {
			break
		}

		f := field{
			name:     m[nameGroup],
			nullable: m[nullableGroup] != "",
			first:    parseVersion(m[firstGroup]),
			last:     math.MaxInt16,
		}
		if m[lastGroup] != "" {
			f.last = parseVersion(m[lastGroup])
		}
		if m[bracketGroup] != "" {
			f.fields, matches = parseList(matches)
		}
		fields = append(fields, f)
	}
	return fields, matches
}

// parseVersion parses a version number. It returns 0 if text is empty.
func parseVersion(text string) int16 {
	n, _ := strconv.ParseInt(text, 10, 16)
	return int16(n)
}
