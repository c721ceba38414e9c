package main

import "errors"

// Subscription is what a member wants to consume.
type Subscription struct {
	Version  int16
	Topics   []string // in the order of the bytes
	UserData []byte   // nil if it is null; not nil if it is empty
}

func DecodeSubscription(metadata []byte) (Subscription, error) {
	var result Subscription
	if len(metadata) < 2 {
		return result, errors.New("too short")
	}
	version := int(metadata[0])*256 + int(metadata[1])
	if version > 32767 {
		return result, errors.New("negative version")
	}
	result.Version = int16(version)

	if len(metadata) < 6 {
		return result, errors.New("too short")
	}
	count := int(metadata[2])*256*256*256 + int(metadata[3])*256*256 + int(metadata[4])*256 + int(metadata[5])
	if metadata[2] >= 128 {
		return result, errors.New("negative count")
	}

	pos := 6
	for i := 0; i < count; i++ {
		if pos+2 > len(metadata) {
			return result, errors.New("too short")
		}
		length := int(metadata[pos])*256 + int(metadata[pos+1])
		if length > 32767 {
			return result, errors.New("negative length")
		}
		pos = pos + 2
		name := ""
		for j := 0; j < length; j++ {
			if pos >= len(metadata) {
				return result, errors.New("too short")
			}
			name = name + string([]byte{metadata[pos]})
			pos++
		}
		result.Topics = append(result.Topics, name)
	}

	if pos+4 > len(metadata) {
		return result, errors.New("too short")
	}
	if metadata[pos] == 255 && metadata[pos+1] == 255 && metadata[pos+2] == 255 && metadata[pos+3] == 255 {
		result.UserData = nil
		return result, nil
	}
	length2 := int(metadata[pos])*256*256*256 + int(metadata[pos+1])*256*256 + int(metadata[pos+2])*256 + int(metadata[pos+3])
	pos = pos + 4
	result.UserData = []byte{}
	for j := 0; j < length2; j++ {
		if pos >= len(metadata) {
			return result, errors.New("too short")
		}
		result.UserData = append(result.UserData, metadata[pos])
		pos++
	}
	return result, nil
}
